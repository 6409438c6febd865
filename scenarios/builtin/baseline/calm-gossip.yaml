about: Writes must spread and become durable within budgets of delay and bytes.
# Each budget is about twice the median over seeds. ci compares the same metrics with an earlier build, which reads this scenario without
# its assertions: use no other new key in it. The links are equal and lose nothing, so that the metrics vary little with the seed. The tail
# is longer than the liveness checks need, so that a changed timeout does not change how much idle traffic is counted.
nodes: 12
duration: 15s
sample: 15s
network: {latency: 30ms, jitter: 0.2}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
work:
  # Writes made while the overlay forms can take ten times as long.
  - {kind: broadcasts, operations: 90, begin: 5s, every: 100ms}
waive:
  - {checker: compute, why: the scenario submits no compute tasks}
tail: 1m30s
assert:
  - {name: delivery-p50, max_nodes: 12, metric: delivery p50, below: 140ms}
  - {name: delivery-p90, max_nodes: 12, metric: delivery p90, below: 240ms}
  - {name: durable-p50, max_nodes: 12, metric: time to durable p50, below: 170ms}
  - {name: durable-p90, max_nodes: 12, metric: time to durable p90, below: 180ms}
  - {name: sent, max_nodes: 12, metric: traffic/bytes sent, below: 1.9MB}
  - {name: stored, max_nodes: 12, metric: bytes stored, below: 800kB}
