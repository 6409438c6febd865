about: Private tasks must settle within budgets of delay and bytes.
# Each budget is about twice the median over seeds. ci compares the same metrics with an earlier build, which reads this scenario without
# its assertions: use no other new key in it. The links are equal and lose nothing, so that the metrics vary little with the seed. The tail
# is longer than the liveness checks need, so that a changed timeout does not change how much idle traffic is counted. The tasks have a
# deadline, since the default would come after the end of the run, where no checker could tell a stuck task from a slow one.
nodes: 8
duration: 15s
sample: 15s
network: {latency: 30ms, jitter: 0.2}
groups:
  - {name: owners, count: 2, all: true, role: owner}
  - {name: people, role: member}
  - {name: workers, count: 3, role: member, device: laptop}
work:
  # With fewer tasks, the 90th percentile would be one of the first, which wait for a connection.
  - {kind: tasks, requesters: [people], tasks: 80, deadline: 1m}
tail: 1m30s
assert:
  - {name: settle-p50, max_nodes: 8, metric: time to settle p50, below: 160ms}
  - {name: settle-p90, max_nodes: 8, metric: time to settle p90, below: 180ms}
  - {name: sent, max_nodes: 8, metric: traffic/bytes sent, below: 900kB}
  - {name: stored, max_nodes: 8, metric: bytes stored, below: 350kB}
