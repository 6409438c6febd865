# A latency objective: thresholds on the run's metrics. `lgos-sim list metrics` shows them all.
# Try `--seeds 1..20`, or `--set loss=20%` to see it missed.
about: Messages reach 16 hosts around the world within a second.
nodes: 16
network: {kind: regions, loss: 0.5%}
work:
  - {kind: chat, operations: 100}
assert:
  - {metric: delivery p50, below: 500ms}
  - {metric: delivery p90, below: 1s}
  - {metric: time to durable p90, at_most: 1s}
  - {metric: durable share, at_least: 100%}
  - {metric: traffic/bytes sent, below: 20MB}
