# This scenario edits so few elements so often that every value type is certain to see ties and conflicts.
# It covers VM-3, VM-4.
about: Everyone edits the same few elements at the same time.
nodes: 24
duration: 5s
sample: 1s
network: {jitter: 0.2, loss: 0.005}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: graph, operations: 300}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
