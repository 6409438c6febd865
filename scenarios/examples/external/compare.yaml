# make compare runs this on LGOS, GUN and Yjs.
about: Registers, sets and counters through a partition and a power loss.
nodes: 8
duration: 30s
work:
  - {kind: history, type: register, operations: 80}
  - {kind: history, type: set, operations: 80, reads: 0.1, poll: 50ms}
  - {kind: history, type: counter, operations: 80}
faults:
  - {kind: partition, begin: 8s, end: 14s}
  - {kind: power-loss, begin: 18s, end: 22s}
