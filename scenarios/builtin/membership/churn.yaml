# It covers SIM-2, NET-1, I9.
about: Visitors join and leave for ten minutes while clients write. Session lengths follow a Weibull distribution.
nodes: 60
duration: 10m
sample: 2m
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, count: 38, role: member}
  - {name: readers}
work:
  - {kind: chat, authors: 40, operations: 120, channels: 2}
faults:
  - {kind: closed-tab, groups: [people, readers], begin: 5s, tab: visitor, restart: {least: 1s, most: 3m}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
