# This scenario models the life cycle of browser tabs: visitors come and go, tabs move to the background, and some freeze.
# It covers NODE-5, VM-7.
about: Tabs are closed, reopened, throttled and frozen while clients write.
nodes: 60
duration: 12m
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: visitors, share: 0.4, role: member}
work:
  - {kind: chat, operations: 300, channels: 2, watch: true}
  - {kind: graph, groups: [people], operations: 200}
faults:
  - {kind: closed-tab, groups: [visitors], begin: 5s, end: 11m50s, tab: visitor, restart: {least: 1s, most: 3m}}
  - {kind: closed-tab, groups: [people], begin: 5s, end: 11m50s, tab: work, restart: {least: 1s, most: 3m}}
  - {kind: hidden-tab, share: 0.5, begin: 5s, end: 11m50s, least: 30s, most: 9m}
  - {kind: frozen-tab, begin: 5s, end: 11m50s, times: 3, least: 1s, most: 1m30s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
