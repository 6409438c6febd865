# This scenario reproduces the paper's stable overlay. For its failure experiment see bench gossip --fail.
# It covers NET-1, SIM-8, I9, I10.
about: >-
  Reproduces the stable-overlay experiment of the HyParView paper. Nodes join one by one, fifty cycles pass, and broadcasts flood the active
  views.
nodes: 10000
duration: 9m30s
sample: 9m10s
network: {latency: 4ms}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, count: 38, role: member}
  - {name: readers}
work:
  - {kind: broadcasts, groups: [people], operations: 20, begin: 9m10s, every: 1s}
faults:
  - {kind: late-tab, groups: [readers], end: 50s}
node: {gossip: 5s, strategy: flood, broadcast: {unbatched: true}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
published:
  - {metric: clustering coefficient, value: 0.00092, source: "HyParView, DSN 2007, table 1"}
  - {metric: mean shortest path, value: 6.38542, source: "HyParView, DSN 2007, table 1"}
  - {metric: last delivery hop, value: 9.0, source: "HyParView, DSN 2007, table 1"}
  - {metric: payload messages, value: 39984.0, source: "Plumtree, SRDS 2007, table 1"}
  - {metric: reliability, value: 100.0, source: both}
