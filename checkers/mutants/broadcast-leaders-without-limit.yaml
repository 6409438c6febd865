about: Any number of candidates for the leading operation are kept.
file: node/gossip/plumtree.go
find: |-
  len(s.leaders)+1)
replace: |-
  1)
scenario: checkers/mutants/scenarios/operation-bursts.yaml
caught_by: bounds
property: bounds/queue-lengths
silent: [policy]
