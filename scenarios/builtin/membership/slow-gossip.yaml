# This scenario leaves nearly all delivery to anti-entropy: a new operation is pushed to one neighbour only, and most hosts learn of it in a
# later round. The workload is long enough that most deadlines follow from the spread time alone rather than from the settle time after the
# first boot, so a node that compares heads too rarely is late.
# It covers VM-6, VM-9.
about: >-
  New operations go to one neighbour only and spread by anti-entropy. Nodes compare heads every 5 s, and delivery must take no more rounds
  than epidemic spreading predicts.
nodes: 60
duration: 3m20s
sample: 20s
network: {latency: 40ms, jitter: 0.2}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 20, operations: 200}
  - {kind: graph, groups: [people], operations: 150}
node: {fanout: 1, gossip: 5s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
