# It covers NODE-5, I9.
about: >-
  Most tabs are in the background with throttled timers, and many freeze. Neighbours replace frozen nodes, which must rejoin when they wake.
nodes: 60
duration: 7m
sample: 1m
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, count: 38, role: member}
  - {name: readers}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
  - {kind: graph, groups: [people], operations: 80}
faults:
  - {kind: hidden-tab, share: 0.7, begin: 5s, least: 4m, most: 6m40s}
  - {kind: frozen-tab, share: 0.4, begin: 5s, times: 3, least: 1s, most: 1m}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
