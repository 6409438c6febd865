about: After a relay closed a circuit for a frame over its cap, the same frame is sent over the next.
file: node/gossip/reconcile_serve.go
find: |-
  x.packLimit = slowStartBytes
replace: |-
  x.packLimit = max(x.packLimit, slowStartBytes)
scenario: relay-rations
caught_by: convergence
silent: [policy, bounds]
