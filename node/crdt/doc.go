// Package crdt implements the value types of properties. Each value is maintained incrementally as operations are
// admitted in any causal order, are invalidated, or take effect again. The package knows nothing of elements, rights or
// journals. Package node/crdt/spec specifies each type.
//
// # Which marks typed text gets
//
// Typed text gets its left neighbour's mark if that "grows", as bold does, or if the right neighbour has the same value. A
// patch deletes before it inserts, so text that replaces a link's end is not linked.
//
// As in Peritext (Litt et al., 2022), marks are anchored to characters, including deleted ones, which causes two
// exceptions. If bold ends inside a link whose tail is deleted, text typed there is plain. Text typed between two links can
// get an older link under both. "convergence/mark-boundaries" excuses such cases. TestMarksAgainstPeers compares this rule
// with Automerge and Loro.
package crdt
