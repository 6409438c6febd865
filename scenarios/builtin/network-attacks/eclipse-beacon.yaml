# It covers SEC-5, REP-5, I17.
about: A fifth of the nodes try to eclipse a beacon that every quorum needs. Clients must still reach it.
nodes: 60
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: first, count: 1, kernel: newest, all: true, beacon: true}
  - {name: others, count: 2, kernel: newest, all: true, beacon: true}
  - {name: liars, share: 0.2, device: laptop, liar: {kind: eclipser, of: first}}
work:
  - {kind: chat, authors: 20, operations: 40}
  - {kind: quorum, groups: [people], authors: 12, operations: 120, reads: 0.6}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
placements:
  - {space: project, on: [first, others], acks: 3}
