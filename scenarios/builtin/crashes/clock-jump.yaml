# This scenario skews wall clocks and makes them jump.
# It covers VM-4, SIM-3.
about: Wall clocks are skewed, and jump forwards and backwards by up to 3 days. No write may lose to one that its author had seen.
nodes: 60
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: clock-skew, share: 0.5, begin: 1s, end: 28s}
  - {kind: clock-jump, share: 0.4, begin: 4s, end: 26s, times: 2, most: 72h, back: 0.5}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
