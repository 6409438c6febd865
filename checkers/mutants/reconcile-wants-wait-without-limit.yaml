about: Any number of requested operations wait for a link's credit.
file: node/gossip/reconcile_missing.go
find: |-
  len(p.wanted)+1)
replace: |-
  len(p.wanted)/64+1)
scenario: checkers/mutants/scenarios/request-backlog.yaml
nodes: 4
caught_by: bounds
property: bounds/queue-lengths
silent: [policy]
