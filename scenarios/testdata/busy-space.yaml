# The cost of checkpoints: compare this run with one whose charter has version 2, and so has none.
about: Sixty hosts write ten times a second to a space whose three beacons certify checkpoints.
nodes: 60
duration: 60s
groups:
  - {name: owners, count: 2, role: owner}
  - {name: people, role: member}
  - {name: servers, count: 3, beacon: true}
placements: [{space: project, on: [servers]}]
charters: [{space: project, version: 3}]
waive: [{checker: linearizability, why: the scenario makes no quorum read}]
work:
  - {kind: chat, groups: [owners, people], operations: 600}
