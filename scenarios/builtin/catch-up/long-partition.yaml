# This scenario is the scenario in which the cost of reconciliation is measured; the reconciliation checker reports it.
# It covers I11, SEC-5, VM-7.
about: Two halves are split for 60 s and write 1,000 operations each. The run measures the time and the bytes that reconciliation takes.
nodes: 60
duration: 1m15s
sample: 40s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: others, share: 0.5, role: member}
work: # one client operation in twenty changes nothing
  - {kind: graph, groups: [people], operations: 1080, from: 10s, until: 1m10s}
  - {kind: graph, groups: [others], operations: 1080, from: 10s, until: 1m10s}
faults:
  - {kind: partition, groups: [others], begin: 10s, end: 1m10s}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
