// Package stamps derives the time by which a space of charter version 3 orders last-writer-wins values and messages. An
// operation's stamp is (time, clock, id). Its time is its author's wall clock, lowered to the time of its covering
// checkpoint plus Tolerance, and then raised to the times of its parents. Clocks break ties, so stamps extend causality.
//
// Times are a function of the set of operations. They need only headers and certificates, so a replica that cannot read
// an operation, or has it without its body, derives the same. They must never decide rights.
//
// # What stamps order
//
// Stamps order registers, metadata, map keys, list items, moves in trees and of relations, and messages. They also choose a
// task's parent, owner and event, a grade, a profile, a space's settings and the name of a channel's project.
//
// In four conflicts the oldest write counts: among dependencies that form a cycle, locks of one section, invitations with
// one key, and records of one subscription. Age is decided by the first checkpoint that covers each write, and then by the
// logical clock. Writes that no checkpoint covers count as the newest, so nothing displaces a final one.
package stamps
