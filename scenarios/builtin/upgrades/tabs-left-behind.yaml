# This scenario has the real code of v0.3, and this build's node acting as that release.
# It covers VER-4.
about: A space is upgraded while some tabs run v0.3. They must keep their data and hand in their writes, and catch up once they update.
nodes: 14
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: servers, count: 3, kernel: newest, all: true, beacon: true}
  - {name: old, count: 1, build: v0.3, role: member}
  - {name: older, count: 1, kernel: 5, role: member}
  - {name: updating, count: 2, build: v0.3, later: [newest], role: member}
work:
  - {kind: chat, groups: [owners, people, old, updating], authors: 6, operations: 40}
  - {kind: apps, groups: [owners, people], operations: 90, users: 6, trash: 0.3, tokens: true, final: 0.3}
  - {kind: upgrade, groups: [owners], at: 7s}
  - {kind: graph, groups: [old, older, updating], operations: 40}
faults:
  - {kind: offline, groups: [updating], begin: 5s, end: 11s}
  - {kind: tab-crash, groups: [older, updating], begin: 12s, end: 14s, times: 1, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
assert:
  - {name: upgraded, groups: [owners, people, updating], view: view_charter, field: version, equals: 3}
  - {name: certified, groups: [owners], view: view_finality, field: height, at_least: 2}
  - {name: all-final, groups: [people], view: view_finality, field: pending, equals: 0}
placements:
  - {space: project, on: [servers]}
