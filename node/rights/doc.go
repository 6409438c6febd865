// Package rights decides who may do what in a space. It makes two decisions about an operation. Whether it is admitted
// is a function of its bytes and its causal past. Whether it takes effect is a function of the set of admitted
// operations. Neither depends on a clock, the order of arrival or the sender.
//
// Admission considers only the rights operations in the causal past (genesis, grants, revokes), resolved over just that
// set. An admitted operation is void (has no effect) if its chain forked, if an effective revoke of its author is
// concurrent with it, or if its author held the right only through void grants. Except for forks, this applies to
// revokes too, so that a removed member cannot retaliate by back-dating. A void operation may therefore take effect
// again as the set grows. The space's resolver settles revokes that would void each other (resolver.go). A fork voids
// operations but does not prevent their admission.
//
// Scoped, delegated and expiring rights build on this (delegation.go). So do demotions and renewals, with which a space
// of op.CharterV2 keeps what its author was allowed to write throughout (continuity.go). A quota affects both decisions
// (quota.go). So do checkpoints, which fix the verdicts of what they cover (checkpoints.go). A space of op.CharterV3
// also has linked devices (devices.go), and its users can leave and its owners change (succession.go).
//
// # Leaving and succession
//
// Leaving a space or room could invalidate the user's work on another device. With "final: true", the node first fetches
// what a quorum of beacons holds, so durable work stays. Without a quorum, the request is denied as "no-quorum". The node
// also first recalls the linked devices that it knows, so a new grant does not bring them back. Only a user who has a role
// without terms can be appointed an owner.
//
// # Demotions and renewals
//
// An admin who is demoted to member should not lose the messages that it wrote meanwhile, so those keep their effect. A
// demotion cannot undo a concurrent revocation. It needs the same role as one, and in a sealed space starts a new key
// epoch. A revoke unlinks the user's known devices, up to 1,024 names.
//
// Charter version 1 denies demote and narrow as unsupported. There a renewal covers only the writes that follow it, and the
// key shares of private rooms cost quota.
//
// # Policies
//
// Before charter version 3, a policy in a sealed space sees only the kinds "sealed" and keys.share. A clause that lists
// only kinds, among them "sealed", permits everything in a sealed space.
//
// # Quotas
//
// A user can write on several chains at once, so a write beyond the cap may be admitted and then invalidated. At most the
// allowance plus one operation takes effect.
//
//   - An attacker's tasks can spend a worker's quota. Withdrawing consent still stops the worker, but other nodes do not
//     learn of it.
//   - An encrypted write costs its encrypted size. Rights operations, and key shares without mutations, have no cap.
//
// # Linked devices
//
// A linked device sees its user's profile, feeds, trash and saved search instead of its own.
//
// # Secret history
//
// Package secrets encrypts the bodies of a sealed space with AES-256-GCM. A node decrypts nothing before sign-in.
//
// Under "sealed: shared" a newcomer gets all keys. Under "sealed: joined" it gets only a second series, that of the lasting
// operations, which write these elements:
//
//   - Channels, rooms and their members, devices and calls.
//   - Documents with their whole history, which includes deleted text, suggestions and branches.
//   - Goals and tasks; courses, lessons and assignments; links and feeds.
//   - Profiles, settings, plans, subscriptions and invitations.
//
// Only the members of its time can read the rest: threads, messages, reactions, attachments and files; comments and hints;
// learners' progress, answers and grades; read markers; and elements of no application.
//
// Release 4 can read lasting operations, but never writes one. So all that it writes, even a channel, stays hidden from
// newcomers.
//
// # Limits of private rooms
//
//   - Under charter version 1 with a quota, only the room's creator passes on keys in the adder's place.
//   - A write is denied as "private" before charter version 3 if the user's policy has no clause with only the kinds
//     "private" and keys.private.
package rights
