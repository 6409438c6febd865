# This scenario has all clients write at once over lossy links and then stop. Some nodes come to know all of the few heads that a neighbour
# advertises and still lack other operations. They must say so, because nothing more is pushed to them.
# It covers VM-6, VM-9.
about: Everyone writes at once over links with 35% loss, then nobody writes. Nodes must find what they lack by comparing heads.
nodes: 40
network: {latency: 40ms, jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: graph, groups: [people], operations: 60, until: 2.6s}
faults:
  - {kind: lossy, share: 1.0, begin: 2s, end: 8s, loss: 0.35}
node: {fanout: 1}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
