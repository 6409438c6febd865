// Package journal is a node's signed hash DAG. It admits operations in causal order, buffers those that arrive early,
// keeps both branches of an equivocation, persists and recovers operations, and signs the node's own. It must not
// interpret bodies beyond the validation in package op: other packages decide on rights and effects.
//
// An own operation is applied and sent only after its strict commit. Otherwise the author could forget it in a crash and
// sign another in its place, which peers would take for an attack.
//
// # What a node stores
//
// A disk has these records. The identity key is not on the disk, and a sealed space has only ciphertext and no state cache.
//
//   - cache/verified: the hashes of packs whose signatures need no second check.
//   - cache/state/… and cache/model/…: long texts and the full-text index, and models. A damaged or outdated cache is
//     rebuilt.
//   - op/… and op2/…: operations, in formats 1 and 2 (disk.go, and package layout).
//   - device and device/…: the device key, and the public key of each one created on this disk.
//   - durable and durable/…: how far own operations have their receipts.
//   - format/…: the format, and how much of the rollback window has passed.
//   - refusal/…: withdrawn consent to compute.
//   - task/… and peers/…: private tasks and remembered peers, with checksums. A node whose disk was full before the first
//     write remembers nobody.
//   - content/… and cache/content/…: files.
//   - operand/… and cache/operand/…: the operands of a requester, and a worker's copies.
//   - beacon/…: a marker that a beacon still has all that it acknowledged in a space, and its last votes.
//   - bad/…: up to 64 damaged records. A boot restores those that prove intact.
//
// # Two tabs on one store
//
// In format 1, two tabs overwrite each other's operations. In format 2, each boot writes them under keys of its own. For
// the device key, tasks, caches, peers and refusals the last write stays, and both tabs may resume a task. The copies in
// format 1 that are kept for a rollback can still collide; the next boot of release 4 or later restores them. A tab of
// release 3 or earlier can collide with any other.
//
// # Migration and rollback
//
// Within the rollback window a node copies records to format 2 only while the storage budget has room, so on a full disk
// the rest stays in format 1 until the window ends. Crashes and damage only lengthen the window. After it has closed, a
// release of format 1 reports op/moved-to-format-2 as damage, and keeps its device key.
//
// # A full disk
//
// Evicted operations are fetched again only after a restart. If the browser hides its quota, the node evicts only after the
// disk has refused a write. Releases before 4 evict and write in one commit, which Chromium refuses whole. Chromium 156
// still refused puts 35 s after a delete.
//
// An excerpt (node/excerpt.go) takes as much memory as a second replica. Queries, agents and the generic views do not use
// it. A write to an element that only the excerpt has is denied as "not-found". A write is denied as "storage" if it edits
// a text whose earlier edits still wait, or must be encrypted while a member's removal still waits.
//
// # What view_storage shows
//
// Under a budget it has "quota", "budget", "used" and "reclaiming". While a neighbour advertises more operations than the
// node has, "behind" is the difference. A neighbour that has failed to deliver does not count. An operation is causally
// "stable" once everyone who may write has signed it or built on it, so one silent member keeps that count at 0.
package journal
