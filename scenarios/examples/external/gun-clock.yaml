# Build the node with `make external`.
about: The real GUN when clocks jump. It orders writes by their writers' clocks, so this run fails.
nodes: 6
duration: 20s
groups:
  - {name: peers, command: [node, dist/adapter.cjs, dist/gun.cjs]}
work:
  - {kind: history, type: register, operations: 60}
faults:
  - {kind: clock-jump, begin: 4s, end: 10s, least: 5m, most: 10m, back: 0.5}
