# This scenario is the main job: everything at once, at a thousand nodes. Its spaces are these:
#
#   - project is as `lgos-sim live --sealed` makes it, but with a retention that ends within the run. It has a tenth of the hosts, since the
#     cost of sharing keys grows with the square of the members.
#   - guild has the newest charter too, but is neither sealed nor on beacons.
#   - town has the old node releases and the rollout, and hence charter version 1.
# It covers SIM-1..4.
about: >-
  The main job: partitions, crashes, Byzantine nodes and version skew at once. One of its three spaces is sealed, on four beacons of which
  one is Byzantine, and has the real node of the newest release. Another has two old node releases, of which one is being upgraded. Amid
  thirteen Byzantine strategies, lost disks, bad links and wrong clocks, users work in all seven applications, text becomes final and is
  erased, tasks run under all five verification strategies and agents summarize threads.
nodes: 1000
duration: 40s
sample: 10s
network: {jitter: 0.2, loss: 0.005, bandwidth: true, congestion: true}
spaces: [project, guild, town]
# The hosts fit into 60 nodes. The compute workers are given as counts rather than shares, because the number of tasks is fixed: at every
# size each space has 4 honest workers, 1 lying worker and 1 or 2 colluders. A task selects 5 of at most 7. It misses the lying worker with
# probability 2/7, so all 20 tasks miss it with 1e-11, or 1e-7 if faults destroy a third of the tasks. A task misses both colluders with
# probability 1/21. Two colluders are always one short of the quorum of 3, and the honest workers reach it even with one of them down.
#
# Each compiled release costs seconds to load, so only the newest takes part; all-releases has them all.
groups:
  # Groups outside town name the newest node release, which the other charters need, also under --set kernel=2.
  - {name: owners, count: 4, kernel: newest, all: true, role: owner, device: desktop}
  - {name: readers, kernel: newest, spaces: [guild, town], role: member}
  - {name: team, share: 0.06, kernel: newest, spaces: [project], role: member, device: laptop}
  - {name: authors, share: 0.09, kernel: newest, spaces: [guild], role: member, device: laptop}
  - {name: residents, share: 0.05, spaces: [town], role: member, device: laptop}
  - {name: lenders, count: 12, kernel: newest, role: member, device: desktop}
  - {name: old, share: 0.1, kernel: 1, spaces: [town], role: member, device: phone}
  - {name: deployed, share: 0.02, kernel: 3, spaces: [town], role: member} # their upgrade migrates the disk
  - {name: recent, share: 0.003, build: newest-release, spaces: [project], role: member}
  - {name: beacons, count: 3, kernel: newest, spaces: [project], beacon: true}
  - {name: double-voter, count: 1, kernel: newest, spaces: [project], beacon: true, liar: {kind: double-voter}}
  - {name: equivocators, share: 0.02, kernel: newest, spaces: [guild, town], role: member, device: laptop, liar: {kind: equivocator}}
  - {name: forgers, share: 0.03, kernel: newest, spaces: [guild, town], device: laptop, liar: {kind: forger, every: 16}}
  - {name: trespassers, share: 0.02, kernel: newest, device: laptop, liar: {kind: trespasser, gap: 8s}}
  # Where no old host pushes them on, every host must pull each operation of a misfit, so these are few.
  - {name: misfits, share: 0.002, kernel: newest, spaces: [project, town], role: admin, liar: {kind: misfit, gap: 4s}}
  - {name: withholders, share: 0.023, kernel: newest, role: member, device: laptop, liar: {kind: withholder}}
  - {name: boasters, count: 1, kernel: newest, role: member, liar: {kind: boaster}}
  - {name: hoarders, count: 1, kernel: newest, role: member, liar: {kind: hoarder}}
  - {name: meddlers, count: 2, kernel: newest, role: member, liar: {kind: meddler}}
  - {name: backdaters, count: 1, kernel: newest, role: member, liar: {kind: backdater}}
  - {name: squatters, share: 0.003, kernel: newest, role: member, device: laptop, liar: {kind: squatter}}
  - {name: lying-workers, count: 3, kernel: newest, role: member, device: laptop, liar: {kind: lying-worker}}
  - {name: colluders, count: 4, kernel: newest, role: member, device: laptop, liar: {kind: colluder}}
work:
  - {kind: chat, groups: [owners, team, authors, residents], operations: 160, channels: 3, final: 0.5}
  - {kind: graph, groups: [lenders, team, authors, residents], operations: 60}
  - {kind: chat, groups: [old], authors: 30, operations: 40}
  - {kind: chat, groups: [equivocators], authors: 20, operations: 40}
  - {kind: chat, groups: [deployed, recent], operations: 30}
  - kind: compute
    lenders: [lenders, lying-workers, colluders]
    givers: [team, authors, residents]
    tasks: 20
    quorum: 3
    workers: 5
    withdraw: 0.4
  - {kind: roles, of: [readers, team], changes: 12, revoke: 0.4}
  - {kind: roles, of: [backdaters], changes: 20, revoke: 1.0}
  - kind: tasks
    workers: [lenders, lying-workers]
    validators: [owners]
    requesters: [team, authors, residents]
    tasks: 120
    verify: [quorum, adaptive, spot-check, validator]
    deadline: 40s
    once: true
  - {kind: tasks, requesters: [team, authors, residents], tasks: 12, verify: [bisection], steps: 32, deadline: 40s}
  - {kind: agents, groups: [team, authors, residents], operations: 6, messages: 2}
  # Charter version 1 cannot keep the secrets of rooms and courses, so town has neither.
  - kind: apps
    groups: [owners, team, recent]
    apps: [chat, hub, editor, messenger, goals, learn, subscription]
    operations: 60
    users: 6
    deletes: 0.3
    erases: 0.3
    tokens: true
    final: 0.5
  - {kind: apps, groups: [team], apps: [chat], operations: 24, users: 3, deletes: 0.7, erases: 1.0, tokens: true, final: 1.0}
  - {kind: apps, groups: [authors], apps: [messenger, learn], operations: 20, users: 3, tokens: true}
faults:
  - {kind: partition, share: 0.35, begin: 10s, end: 22s}
  - {kind: tab-crash, share: 0.1, begin: 4s, end: 36s, restart: {least: 1s, most: 5s}}
  # The power fails twice because at 60 nodes one failure strikes only 2 hosts, and about 1 host in 40 is already down at any time.
  - {kind: power-loss, share: 0.03, begin: 22s, end: 34s, times: 2, restart: {least: 1s, most: 3s}}
  - {kind: lost-disk, begin: 6s, end: 36s, times: 4, restart: {least: 1s, most: 4s}}
  - {kind: torn-step, share: 0.03, begin: 4s, end: 36s, restart: {least: 1s, most: 3s}}
  - {kind: lossy, share: 0.2, begin: 24s, end: 34s, loss: 0.2}
  - {kind: corrupt, share: 0.2, begin: 26s, end: 36s, corrupt: 0.02}
  - {kind: duplicate, share: 0.2, begin: 4s, end: 14s}
  - {kind: clock-jump, share: 0.2, begin: 4s, end: 36s, most: 48h, back: 0.5}
  - {kind: tab-crash, groups: [deployed], begin: 20s, end: 36s, times: 1, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: evidence, why: "with a single equivocator, faults may hide every fork"}
tail: 2m52s # so that the deadlines of the checker gone pass
placements:
  - {space: project, on: [beacons, double-voter], beacons: 4}
charters:
  - {space: project, delegation: true, sealed: shared, version: 3, retention: 15s, timekeepers: [beacons, double-voter]}
  - {space: guild, version: 3}
rollout: {groups: [deployed], publish: [{at: 5s, release: newest, percent: 60}]}
