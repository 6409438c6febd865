# This scenario reaches the timeouts of node release 2. The hold begins while the first connections open, so some never get a Hello. The
# stalled nodes then hear of operations only from peers that do not supply them.
# It covers VM-6, SEC-5.
about: >-
  Nodes of release 2 hear only from peers that withhold operations. Their other links stall during the handshake. They must time those out,
  and take turns among silent neighbours.
nodes: 20
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, kernel: 2, all: true, role: owner}
  - {name: people, kernel: 2, role: member}
  - {name: stalled, count: 4, kernel: 2, role: member}
  - {name: liars, share: 0.25, kernel: 2, role: member, device: laptop, liar: {kind: withholder}}
work:
  - {kind: chat, groups: [owners, people], authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: hold, groups: [stalled], begin: 200ms, end: 24s, to: [owners, people]}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
