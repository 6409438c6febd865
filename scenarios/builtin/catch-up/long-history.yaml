# This scenario has more operations, and more bytes, than fit in one frame. One node lacks nearly all of them and learns of them only by
# comparing heads.
# It covers VM-6, NODE-4.
about: A node returns after the others have written 4,500 operations. Nobody writes afterwards, so it must catch up by anti-entropy alone.
nodes: 60
duration: 1m10s
sample: 5s
network: {jitter: 0.2, loss: 0.005}
spaces: [archive, project]
groups:
  - {name: owners, count: 1, all: true, role: owner}
  - {name: writers, count: 8, spaces: [archive], role: member}
  - {name: people, spaces: [project], role: member}
  - {name: traveller, count: 1, spaces: [archive], role: member}
work:
  - {kind: graph, groups: [writers], operations: 4500, until: 50s}
faults:
  - {kind: tab-crash, groups: [traveller], begin: 2s, end: 1m6s, restart: {least: 1m, most: 1m2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
