# This scenario draws a worker for each of 20 tasks. With two cheaters among six workers, one seed in 3,000 draws neither.
# It covers TASK-1, TASK-3, TASK-5.
about: >-
  Users without a device have workers compute their agents' steps. A validator checks each step, since two workers cheat, and a partition
  interrupts them.
nodes: 16
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner, device: desktop}
  - {name: people, role: member}
  - {name: workers, count: 4, role: member, device: laptop}
  - {name: liars, count: 2, role: member, device: laptop, liar: {kind: cheater, rate: 1.0}}
work:
  - {kind: agents, groups: [people], operations: 4, deadline: 40s, verify: validator, workers: [workers, liars], validators: [owners]}
faults:
  - {kind: partition, begin: 12s, end: 16s}
