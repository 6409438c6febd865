# Build the node with `make external`.
about: The real Yjs through a partition, a power loss and clock jumps.
nodes: 6
duration: 20s
groups:
  - {name: peers, command: [node, dist/adapter.cjs, dist/yjs.cjs]}
work:
  - {kind: history, type: register, operations: 40}
  - {kind: history, type: set, operations: 40}
  - {kind: history, type: counter, operations: 40}
  - {kind: history, type: text, operations: 40}
faults:
  - {kind: partition, begin: 6s, end: 12s}
  - {kind: power-loss, begin: 13s, end: 16s}
  - {kind: clock-jump, begin: 3s, end: 16s, most: 10m, back: 0.5}
