// Package generate is the generator of random scenarios, from version 2 on. It combines every kind of workload, fault and
// Byzantine strategy with charters, beacons, signaling, old releases and rollouts. It first chooses which of them occur at
// all (swarm testing, Groce et al. 2012). Each kind then chooses its own fields and says what it needs; see package needs.
//
// # Versions
//
// Generator 1 generates chat, graph edits and public tasks on 8 to 60 hosts, under only some of the faults and strategies.
//
// Generator 2 generates v0.3's faults, Byzantine strategies and workloads except "trace", with sealed spaces, quotas,
// beacons, signaling, old releases and rollouts. Most runs have 3 to 8 hosts and last 8 to 16 s. It stays within what LGOS
// tolerates:
//
//   - A run has at most one strategy, on too few hosts to make a quorum, and loses or restores at most one disk.
//   - A fault lasts at least 1.5 s, since a shorter one often meets no packet. A third of the crashes and power losses are
//     triggered by a commit or a packet.
//   - With faults, no minimum share of durable writes is required, since one restart can cost a small run most of its
//     replies.
//   - Only convergence, delivery and durability must have something to check.
//
// Three runs in five have the workload "collisions", which aims any request except sign_in and place_space at the first
// three elements of each type, or at one just deleted.
//
// Generator 3 adds the faults restored-disk, stalled-disk and "sleep", the transport "webrtc", and these:
//
//   - Most runs: Faults on any group, often several on one. Launchers, old releases and beacons get faults of their own,
//     mostly of the disk.
//   - 2 runs in 5: A strategy. Consecutive runs cycle through all variants of all strategies, in under 400 runs.
//   - 1 run in 2: The workload "races": requests 0 to 5 ms after a write, on its elements and their neighbours, also from a
//     second user or device.
//   - 1 run in 3: Some node.limits lowered to between 1 and 8. Reaching each is a coverage goal.
//   - 1 run in 4: An upgrade from charter version 1 or 2, unless a kind needs version 3 from the start.
//   - 1 run in 10: Gaps of 30 s to 8 minutes, in which shortened timers expire.
//   - 1 run in 12: A tail of ten minutes, before which users delete some of their work.
//   - 1 run in 12: Faults that last, on a beacon, a member or the owners.
//   - 1 run in 130: A gap of 25 hours, with at most five hosts. A mutation, more hosts or --against cuts it to 8 minutes.
//   - 1 run in 300: 200 to 300 further members without clients.
//
// Generator 4 makes texts "searchable", lets attacks exceed the caps at which they aim, and adds these:
//
//   - Over 1 run in 4: What "live" sets up: a sealed space of the newest charter, beacons and signaling.
//   - 1 run in 5: The workload "contests": concurrent writes on each CRDT, of which one is invalidated.
//   - 1 run in 6: Low thresholds for snapshots and compaction.
//   - 1 run in 8: An operator who forces checkpoints, moves the space, or loses servers for good.
//   - 1 run in 14: Inexact results, often with hostile numbers such as NaN.
//   - Some runs: Beacons whose clocks are wrong by more than the retention.
//
// Generator 5 draws the times, orders, settings and releases that generator 4 fixes:
//
//   - Most runs: Some other settings of the nodes, disks, network and workloads, such as the gossip interval, the size of
//     the passive view or a task's deadline.
//   - 1 run in 6: A late restart. All users work apart, the owners and people merge their work and restart, and only then
//     do the others return. A plain space then has snapshots.
//   - 1 run in 10: One or two phones with 64 kbit/s to 1 Mbit/s in each direction. They return from an outage with a
//     backlog of 4 to 20 s to send or to fetch. In half of these runs, users also share photos. From 128 kbit/s on,
//     generator 6 simulates every packet.
//   - With old hosts: An old release in a third of the other groups, such as owners, workers and beacons, if it has what
//     their workloads need. Some get a launcher, or restart with the newest release.
//   - With a rollout: Publications at any time. Half of these runs rotate the signing key, and in most of those a thief
//     uses the old key, before or after the rotation.
//   - With a cut or a bad link: In a third of the longer faults, two or three windows instead of one.
//   - With a cheater: In a quarter, one that alters only an index of a top-k.
//
// Some things stay fixed, because a run would otherwise be beyond what LGOS promises:
//
//   - A run with old hosts has an old charter, and so no checkpoints, linked devices or changes of owners.
//   - A run with phones has no old hosts, not even with --against, since their flooding would delay the others.
//   - Only the group "old" runs release 1. If a minimum version is announced, no further group is old.
//   - Byzantine hosts run the newest release.
//
// Generator 6 adds the focused runs. Its broad runs are like those of generator 5, with the further strategy "tamperer".
// Half of those with two spaces, and half of the theme "links", have the workload "crosslinks".
//
// Generator 7 is generator 6 with further choices for private tasks: a sixth of their workloads are products under
// Freivalds' test, and a quarter of the cheaters alter one element or use the wrong operand. Its focused runs of any theme
// also vary these:
//
//   - 1 run in 5: Leaves.
//   - 1 run in 8: Two to five spaces. Users work in two of them at the same times.
//   - 1 run in 8: A gap of 30 s to 4 minutes, often within a cut.
//   - 1 run in 8: Charter version 1 or 2 without old hosts.
//
// TestEveryKeyIsGenerated lists the keys of a group, a space and the node that no run sets.
//
// # Focused runs
//
// Every request and every Byzantine strategy belongs to a theme, and some themes have faults of their own. A run of most
// themes may also have a sealed space, beacons, old hosts, lowered limits, or a user with two devices. In the themes of
// files and storage, several disks may be lost in turn. Its users are those of the workload "focus". They look before they
// write, and open the theme's views midway and at the end.
//
// Every theme has every pattern. In a quarter of them, users act in a burst, before their earlier requests are saved.
//
//   - Both sides of a cut act: One to three cuts follow each other, each with other sides.
//   - Two hosts that are cut apart act: Their work reaches each other only through third hosts, if there are any.
//   - Two users make the same request: The second makes it before the first's write can have arrived.
//   - Rights end concurrently with a write: The owner revokes or demotes a user, whose writes other hosts may already have
//     applied.
//   - A crash follows a cut: One side crashes just before the cut heals, or while the sides merge their work.
//   - Late restart: All work apart. Some merge their work and restart from snapshots, and only then do the others return.
//   - A disk is lost within a write's round: One replica acknowledges a write and is wiped, and a second gets it seconds
//     later. From generator 7 on, and in half of the runs of "beacons".
//   - Nobody writes afterwards: The run's other pattern comes last, so that nothing overwrites its result.
package generate
