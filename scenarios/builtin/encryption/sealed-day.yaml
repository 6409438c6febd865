# This scenario has logs long enough for snapshots, which a sealed space must not write to disk.
# It covers SEC-1, REP-1, I22.
about: Clients work in sealed spaces and must read them again after tab crashes. Beacons and non-members may hold only ciphertext.
nodes: 30
duration: 16s
sample: 4s
network: {jitter: 0.2, loss: 0.005}
spaces: [shared, joined]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: strangers, count: 6, all: true}
  - {name: beacons, count: 3, kernel: newest, all: true, beacon: true}
  - {name: writers, count: 4, spaces: [shared], role: member, index: true}
work:
  - {kind: chat, groups: [people], operations: 160, watch: true, canaries: true}
  - {kind: chat, groups: [strangers], operations: 40, watch: true, canaries: true}
  - {kind: typing, groups: [writers], edits: 200, canaries: true}
  - {kind: outline, groups: [writers], operations: 100, canaries: true}
faults:
  - {kind: tab-crash, begin: 6s, end: 15s, restart: {least: 200ms, most: 1s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: beacons cannot tell which sealed operations are on an element}
placements:
  - {space: shared, on: [beacons]}
charters:
  - {space: shared, sealed: shared}
  - {space: joined, sealed: joined}
