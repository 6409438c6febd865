# This scenario has distant clients move very few tree nodes. Many moves would close a cycle and are skipped, and are re-evaluated when
# other moves arrive later still.
# It covers VM-3, VM-4, I7.
about: >-
  Clients 500 ms apart concurrently move a few tree nodes under each other. No move may create a cycle, and all replicas must skip the same
  moves.
nodes: 8
sample: 1s
network: {latency: 500ms, jitter: 0.4}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  - {kind: outline, authors: 8, operations: 400, moves: true}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
