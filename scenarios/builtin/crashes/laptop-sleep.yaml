# This scenario has naps that connections survive, and a sleep that they do not.
about: "Laptops sleep: their monotonic clocks stop while their wall clocks go on. They must reconnect and catch up when they wake."
nodes: 12
duration: 45s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: chat, authors: 20, operations: 60, channels: 2}
  - {kind: graph, groups: [people], authors: 20, operations: 40}
faults:
  - {kind: sleep, share: 0.4, begin: 4s, times: 3, least: 1s, most: 8s}
  - {kind: sleep, share: 0.2, begin: 4s, least: 35s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
