// Package launcher keeps a host's node up to date, as a service worker does for a web application (VER-2). It wraps a
// node of any release, which does not know of it. At boot it starts an artefact from the disk without waiting for the
// network. It then fetches signed manifests and the artefacts that they name, from the static host or from peers, and
// stages them for the next boot.
//
// Like a node, a launcher is a pure state machine.
//
// # Cohorts and staging
//
// A host's place in a cohort is the SHA-256 of its random device id and the artefact's hash, modulo 100. A host that loses
// its disk gets a new id, and runs its bundled release again.
//
// An artefact waits until it fits into three quarters of a known quota, unless the manifest rules out the running release.
// The manifest is committed separately, so a withdrawal also reaches a nearly full disk.
//
// After the grace period, supported nodes refuse the links of a host below the minimum version, from their next boot on. A
// launcher adds its uptime to the manifest's signing time, so it may end the period late but never early.
//
// # Manifests
//
// A manifest is a CBOR array of all key rotations, a body and an Ed25519 signature. The body lists artefacts by SHA-256 and
// size; unknown keys are ignored. It has at most 32 KiB, nested 8 deep, with 64 rotations and 64 artefacts. These are the
// attacks and their defences, each with the value of "serves" with which the fault bad-hosting makes it:
//
//   - The static host is down (nothing). Peers supply manifests and artefacts.
//   - An artefact is altered (poisoned-artefact). It must match the manifest's hash.
//   - An older manifest is replayed (stale-manifest). Sequence numbers only grow.
//   - A host is frozen on one manifest (stale-manifest). Peers advertise newer ones. An expired manifest starts no
//     download, unless it rules out the running release or the host runs none.
//   - Another key signs (wrong-key). Signatures must lead back to the root key, which ships with the launcher.
//   - The key is rotated to the attacker's (forged-rotation). The new key must sign a rotation, and so must the old key or
//     the offline root key.
//   - A stolen key is used after its rotation (retired-key, hijacked-rotation). A manifest must have every rotation that
//     the host knows. A rotation outranks any sequence number.
//
// A clock that is ahead by over half of rollout.expiry can make a manifest look expired. Its withdrawals and rotations
// still count. A root key that appoints cannot be replaced.
//
// # In a simulation
//
// An artefact is a stand-in file that names a build, and partitions do not affect the static host.
//
//   - A scenario has at most 1,000 "publish" entries, 63 rotations, and 5,000 manifests including renewals.
//   - In the quiescent period, hosts that are still below the minimum leave the core, and are checked only for safety.
//   - A host whose launcher starts no node is outside the core for that boot. Writes need not become durable if too few
//     other hosts are left.
package launcher
