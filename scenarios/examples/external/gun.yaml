# Build the node with `make external`.
about: The real GUN, with its own mesh, through a partition and a power loss.
nodes: 6
duration: 20s
groups:
  - {name: peers, command: [node, dist/adapter.cjs, dist/gun.cjs]}
work:
  - {kind: history, type: register, operations: 40}
  - {kind: history, type: set, operations: 40}
  - {kind: history, type: counter, operations: 40}
faults:
  - {kind: partition, begin: 6s, end: 12s}
  - {kind: power-loss, begin: 13s, end: 16s}
