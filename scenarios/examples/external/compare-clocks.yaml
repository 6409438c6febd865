# make compare runs this on LGOS, GUN and Yjs.
about: The work and the faults of compare.yaml, and clocks that jump by five to ten minutes.
nodes: 8
duration: 30s
work:
  - {kind: history, type: register, operations: 80}
  - {kind: history, type: set, operations: 80, reads: 0.1, poll: 50ms}
  - {kind: history, type: counter, operations: 80}
faults:
  - {kind: partition, begin: 8s, end: 14s}
  - {kind: power-loss, begin: 18s, end: 22s}
  - {kind: clock-jump, begin: 4s, end: 24s, least: 5m, most: 10m, back: 0.5}
