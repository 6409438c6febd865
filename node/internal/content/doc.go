// Package content stores and transfers the bytes of files, attachments and images (NODE-4, REP-3).
// docs/lgos/content.md describes it.
//
// An operation names at most one piece of content, by a Ref in its arguments: a random key, and the hash of what was
// encrypted under it. Disks and frames hold only that ciphertext, so content is as secret as the operation's body.
//
// A host that keeps content for others need not read the body. It learns what to keep from a claim, which the author's
// device signs (replication.go), and when to release it from a notice, which a user who may delete it signs (notice.go).
// Holders replace each other's lost copies (repair.go).
//
// A download uses up to 4 holders, each according to its rate (chunk_requests.go). It verifies every chunk, and drops a holder
// that sends a wrong one. The list of a piece above 8 MiB travels in parts of 16 KiB.
//
// The operands of private tasks are pieces too, which no operation names (operand.go).
//
// # Encryption
//
// Each piece has a random AES-256-CTR key. The ciphertext is cut into chunks of 16 KiB, and named by the SHA-256 of the
// list of their SHA-256s. The operation holds the key, that hash, the size and up to 8 addresses of likely holders.
//
// # Uploads and repair
//
// Content of more than four chunks goes to one keeper first, from which the others fetch it. A slow uplink thus sends
// little more than one copy. After a reload or an outage, the author continues with the same keeper. One that takes no
// chunks is replaced. The author offers the content to all keepers at once if its uplink has room to spare, or if one
// keeper after another falls silent.
//
// Without beacons, another neighbour replaces a holder that declines, or is silent for six hours.
//
// # Downloads
//
// A node asks the known holders, and after 2 s without progress searches up to 12 hops for others. A fetch fails after 10 s
// without progress, once every holder has had its turn. It waits for 25 s if a holder that still answers owes it a chunk. A
// node handles 4 pieces and 64 requests at once. Fetched copies are in an LRU cache of 16 MiB, or of two files of the
// largest size, unless keep_file pins them. The next fetch or offer repairs a damaged record.
//
//	fetch          {state: running}, then {state: done, data} or {state: failed, reason, why},
//	               both with {chunks, resumed, retried, rejected, sources}
//	reason         unavailable (fetch again to resume), withdrawn, corrupt, not-found (no such image)
//	view_storage   content: {own, kept, cached, released} in bytes, and {undurable}, a count;
//	               with an operator's limits, also max_attachment and max_room_file
//
// # Deletion
//
// Only beacons pass released content on, and its upload pauses. A keeper may be unable to read the deletion. It then waits
// for a signed notice from the author, an admin, or the creator of the room or message. Unless the space is sealed, the
// manager who deleted the room may sign one too. A beacon that has just started doubts its clock, and may keep the content
// for up to an hour longer.
//
// # Limits
//
//   - Each change of a space costs time in proportion to the number of pieces.
//   - Only unit and fuzz tests forge the store's frames; no Byzantine strategy does.
package content
