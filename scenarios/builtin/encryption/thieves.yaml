# It covers SEC-1, SIM-3, I22.
about: Members removed from sealed spaces plant key epochs that they can read. They also withhold keys from new members.
nodes: 30
duration: 16s
sample: 4s
network: {jitter: 0.2, loss: 0.005}
spaces: [shared, joined]
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: strangers, count: 6, all: true}
  - {name: liars, count: 2, all: true, role: member, device: laptop, liar: {kind: thief}}
work:
  - {kind: chat, groups: [people], operations: 160, watch: true, canaries: true}
  - {kind: chat, groups: [strangers], operations: 40, watch: true, canaries: true}
  - {kind: roles, of: [liars], revoke: 1.0}
  - {kind: roles, of: [strangers], changes: 12}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
charters:
  - {space: shared, sealed: shared}
  - {space: joined, sealed: joined}
