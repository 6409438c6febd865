// Package finality indexes the checkpoints that a log's certificates prove: which certificates are admissible, which
// checkpoints count, and what they cover. All its answers are functions of sets of operations.
//
// Checkpoints form a chain unless a quorum has signed twice or an owner has forced one, and a tree in general. Those
// count that lead to the forced checkpoint with the highest (term, id), and from there on until the tree branches. For
// the forced ones that are left out of that, see forces.go, and for concurrent upgrades, upgrade.go.
//
// # Upgrades
//
// An upgrade is the space's checkpoint of height 1, signed by a founding owner. It fixes the effect of the operations in
// its causal past, also without beacons.
//
//   - Merged branches stay merged, and derived states follow version 3: a finished lesson stays finished, for example.
//   - Concurrent writes count under the old version, and have the time 0.
//   - Of concurrent upgrades, the shortest retention_ms counts.
//   - The page first lists who has run a tab of release 5 or older in the last 25 minutes, and offers to ask them to
//     reload, in a new channel. Where a launcher runs an old node, the page itself says so.
//   - From the upgrade on, old hosts are checked only for safety, like hosts outside the core.
//   - A view across spaces that only old nodes answer is marked stale, unless every holder has answered.
//
// These limits also need a new charter version:
//
//   - A rewrite of erased text leaves out comments, answers, versions, proposals, other users' files and protected text,
//     and secret history. Edits from before it cannot be undone.
//   - If a room is invalidated, the files that other users shared in it are hidden. A manager who took a room over can
//     delete it, but not restore it.
//   - A teacher cannot remove a prerequisite that an owner added.
package finality
