// Package trash lists what was deleted in any application and restores it, in a space with charter version 3.
//
// The retention binds only the node that takes a request. Replicas apply a restoration whenever it arrives, so no clock decides
// an operation's effect.
//
// # Lists
//
// Beacons cannot read a sealed space, so they cannot tell which text is deleted. The members' nodes therefore name it in
// lists, which are unencrypted operations of the kind rights.erasure and cost no quota. A list says one of three things:
//
//   - Erase this after the retention. This is a schedule, which the text's author or an admin may sign. An honest node does
//     so within 10 s of reading the deletion, and before its user leaves the space. It waits if it may have missed a
//     restoration.
//   - Keep this, despite a schedule. Any writer may sign that. An honest node does when it sees that scheduled text is in
//     use, or restores a container whose text it cannot read. v0.4 does so again and again in deleted rooms, and v0.7 for
//     the copies of headings.
//   - Erase this now. Only the text's author may sign that. Its node does at erase_text, and after a late edit of text that
//     is already erased.
//
// The retention begins with the checkpoint that covers the schedule. Its end is rounded up to a sixteenth of the retention,
// or to the hour. The beacons then certify a checkpoint even if no tab is open. Each replica that gets it removes the text
// from its disk, and a real server also overwrites its free pages. A crash during that is safe, and unsent work stays.
//
// A node that has neither a payload nor the proof of its erasure asks its neighbours in turn, and gives no receipt for the
// operation.
//
// # What goes with erased text
//
//   - When a heading is changed or removed, the copy of its text in its section is erased after the retention. If
//     erase_text erases the text earlier, the node of the copy's author erases the copy too.
//   - An agent's hint is erased with any text of a document that the agent read.
//   - After any erasure in a space, a node also drops its earlier graph jobs and agents' tasks there, with their results.
//     It drops an open one when that ends, or at a restart.
//   - After erase_text, the element leaves the trash, unless it is a channel, room, document or part of a course. The
//     request is denied as "unsupported" if the text is from before an upgrade.
//
// # Rewrites
//
// If several devices rewrite a text that they restored in time, a document shows only the oldest copy. A file, an
// attachment or an image is written again only by a device of its author that still has the data. Comments are not saved in
// this way.
//
// # The trash
//
// restore_element cancels the deletions that the node has seen, but not a concurrent one. A deleted container must be
// restored before what is in it. Links, hints, devices, locks, sections, invitations, policies, roles, plans, relations and
// generic elements stay deleted.
//
//	view_trash: {enabled, total, items: [{element, type, title, author, deleted_by, time, until,
//	             moderated, before_upgrade, own_text: kept|erased|none}]}
//
// "until" is the time of the first checkpoint that covers a deletion, plus the charter's "retention", or null. Once a
// checkpoint reaches it, nodes deny a restoration and erase the text. If text was added to a container after its deletion,
// the container stays until that text's own retention ends.
//
// If the creation of a channel, document, branch, or a vertex of Goals or Learn is invalidated, it stays as a placeholder,
// without its values, while an effective operation refers to it or to a part of it. Such a channel takes no new messages.
// Views across spaces have no placeholders.
package trash
