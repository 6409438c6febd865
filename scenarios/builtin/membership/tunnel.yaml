# This scenario leaves a phone with a backlog in both directions.
# It covers VM-6, REP-3, SIM-2.
about: >-
  A phone with 128 kbit/s is offline for 12 s, while it and the others write. Both backlogs must cross its link without needless copies.
nodes: 8
network: {jitter: 0.2, loss: 0.005, congestion: true, transport: rfc4960}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: phone, count: 1, role: member, up: 128 kbit/s, down: 128 kbit/s}
work:
  - {kind: broadcasts, groups: [people], begin: 17s, bytes: 2000}
  - {kind: broadcasts, groups: [phone], begin: 17s, bytes: 2000}
faults:
  - {kind: offline, groups: [phone], begin: 16s, end: 28s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
