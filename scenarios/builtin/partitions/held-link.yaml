# This scenario delays everything between two regions, and then delivers it in one burst.
# It covers SEC-5, VM-5.
about: For 6 s the packets between Europe and Japan are held. Then they all arrive at once, and the link stays lossy.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner, site: EU}
  - {name: people, role: member, site: EU}
  - {name: japan, share: 0.4, role: member, site: JP}
work:
  - {kind: chat, groups: [owners, people], authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
  - {kind: graph, groups: [japan], operations: 40}
faults:
  - {kind: hold, groups: [japan], begin: 4s, end: 10s, to: [owners, people]}
  - {kind: lossy, groups: [japan], begin: 10s, end: 14s, to: [owners, people]}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
