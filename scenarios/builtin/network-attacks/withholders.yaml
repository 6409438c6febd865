# This scenario has peers that forward nothing.
# It covers VM-6, SIM-3.
about: A quarter of the peers receive everything and forward nothing. Operations must find paths around them.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, share: 0.25, role: member, device: laptop, liar: {kind: withholder}}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
