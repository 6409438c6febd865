about: After a relay closes a circuit because a frame exceeded its cap, the same frame is sent on the next circuit.
file: node/gossip/reconcile_serve.go
find: |-
  x.packLimit = slowStartBytes
replace: |-
  x.packLimit = max(x.packLimit, slowStartBytes)
scenario: checkers/mutants/scenarios/small-relay-rations.yaml
caught_by: convergence
silent: [policy, bounds]
