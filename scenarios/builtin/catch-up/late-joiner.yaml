# This scenario exercises each tier of reconciliation: heads for a node that starts empty, a sketch for one that wrote a little during a
# short absence, and ranges for one that wrote while it missed nearly everything.
# It covers I11, VM-7, NODE-5.
about: Nodes join after 800 operations, empty or with writes of their own. They must be sent only what they lack.
nodes: 60
duration: 1m10s
sample: 35s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: newcomers, count: 3, role: member}
  - {name: hermits, share: 0.2, role: member}
  - {name: commuters, share: 0.3, role: member}
work:
  - {kind: graph, groups: [people], operations: 800, until: 25s}
  - {kind: graph, groups: [people], operations: 80}
  - {kind: graph, groups: [hermits, commuters], operations: 90}
faults:
  - {kind: late-tab, groups: [newcomers], begin: 30s, end: 40s}
  - {kind: partition, groups: [hermits], begin: 2s, end: 28s}
  - {kind: partition, groups: [commuters], begin: 45s, end: 1m8s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
