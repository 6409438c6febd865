# This scenario tests the tolerance from both sides: honest workers differ in their last bits, and the cheater is wrong in one component by
# three times the tolerance.
# It covers TASK-3, TASK-4, SEC-3.
about: >-
  Workers embed texts with the real MiniLM model. Some round differently, and one cheats. The tolerance must accept the rounding and reject
  the cheater's small error.
nodes: 12
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: requesters, count: 2, role: member, device: desktop}
  - {name: workers, count: 2, role: member, device: laptop}
  - {name: noisy, count: 2, role: member, device: fused}
  - {name: liars, count: 1, all: true, role: member, device: laptop, liar: {kind: cheater, error: 3.0}}
work:
  - kind: tasks
    workers: [workers, noisy, liars]
    requesters: [requesters]
    tasks: 30
    size: 1
    kernels: [text.embed]
    verify: [quorum, adaptive]
