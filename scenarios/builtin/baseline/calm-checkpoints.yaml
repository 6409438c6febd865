about: Writes must become final within budgets of delay and bytes.
# Each budget is about twice the median over seeds. ci compares the same metrics with an earlier build, which reads this scenario without
# its assertions: use no other new key in it. The links are equal and lose nothing, so that the metrics vary little with the seed. The tail
# is longer than the liveness checks need, so that a changed timeout does not change how much idle traffic is counted.
nodes: 8
duration: 15s
sample: 15s
network: {latency: 30ms, jitter: 0.2}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: voters, count: 3, all: true, beacon: true}
work:
  - {kind: finality, operations: 40}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
  - {checker: linearizability, why: the scenario makes no quorum read}
tail: 1m30s
assert:
  - {name: final-p50, max_nodes: 8, metric: time until final p50, below: 850ms}
  - {name: final-p90, max_nodes: 8, metric: time until final p90, below: 1.3s}
  - {name: sent, max_nodes: 8, metric: traffic/bytes sent, below: 1.3MB}
  - {name: stored, max_nodes: 8, metric: bytes stored, below: 480kB}
placements:
  - {space: project, on: [voters]}
