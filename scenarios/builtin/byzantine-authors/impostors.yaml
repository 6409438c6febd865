# It covers SEC-2, I12.
about: >-
  Byzantine peers send bad copies ahead of operations, with the same ids. They also create the space a second time. The genuine operations
  must still be accepted.
nodes: 60
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: liars, share: 0.2, role: member, device: laptop, liar: {kind: impostor}}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
