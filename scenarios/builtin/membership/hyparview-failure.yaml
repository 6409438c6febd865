# This scenario is one point of the paper's curve, with a tenth of its nodes and broadcasts. bench gossip --paper --fail gives the others.
# As in the paper, the failed hosts stay away, except that the contacts return after the last broadcast. Otherwise a survivor that has lost
# all its peers could never converge. A whole run also counts the checkers' later probes, which lower its reliability; bench gossip stops
# before them.
# It covers VM-6, SIM-8, I9, SEC-5, I10.
about: Repeats HyParView's experiment in which 90% of the nodes fail at once. The others then flood their active views.
nodes: 1000
duration: 3m40s
sample: 3m40s
network: {latency: 4ms, jitter: 0.2}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: doomed, share: 0.85}
  - {name: contacts, share: 0.05}
work:
  - {kind: broadcasts, groups: [people], operations: 100, begin: 2m40s, every: 500ms}
faults:
  - {kind: power-loss, groups: [contacts], begin: 1m40s, restart: {least: 2m, most: 2m}}
  - {kind: power-loss, groups: [doomed], begin: 1m40s, lasting: true, restart: {least: 2m, most: 2m}}
node: {gossip: 5s, strategy: flood, broadcast: {timeout: 200ms, unbatched: true}, contacts: contacts, membership: {cycle: 2s}}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
published:
  - {metric: reliability after the failure, value: 99.5, source: "HyParView, DSN 2007, read from its plot", nodes: 10000}
