# This scenario adds clients who send invalid requests, and valid ones that are exactly at a limit.
# It covers VM-3, VM-9, APP-CHAT.
about: Clients send invalid requests, and valid ones at the limits. Nodes must reject the invalid ones and accept the rest.
nodes: 24
duration: 20s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: clumsy, count: 8, role: member}
  - {name: clumsy-admins, count: 2, role: admin}
work:
  - {kind: chat, groups: [owners, people], authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: clumsy, groups: [clumsy, clumsy-admins, owners], operations: 240}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
