# This scenario runs the workloads that external nodes take, through a partition, power losses and clock jumps.
about: Clients check what they read from registers, sets, counters and texts.
nodes: 8
duration: 16s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: history, type: register, operations: 120}
  - {kind: history, type: set, operations: 120}
  - {kind: history, type: counter, operations: 120}
  - {kind: history, type: text, operations: 120}
faults:
  - {kind: partition, share: 0.4, begin: 5s, end: 10s}
  - {kind: power-loss, begin: 4s, end: 14s}
  - {kind: clock-jump, begin: 3s, end: 14s, back: 0.5}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
