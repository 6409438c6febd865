# This scenario cuts off those who are being removed, so that they go on adding others to their rooms.
# It covers SEC-1, APP.
about: Users are removed from rooms and the space, and admitted again. Nobody may read what is not meant for them.
nodes: 10
duration: 24s
sample: 8s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 1, kernel: newest, role: owner}
  - {name: people, kernel: newest, role: member}
  - {name: movers, count: 3, kernel: newest, role: member}
  - {name: phones, count: 3, kernel: newest}
work:
  - {kind: turnover, groups: [owners, people], of: [movers], devices: [phones], operations: 260, claim: true}
faults:
  - {kind: partition, groups: [movers], begin: 7s, end: 13s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
