about: A node takes any key in an envelope for the key of its epoch.
file: node/rights/secrets/envelope.go
find: |-
  || (*dataKey)(key).epoch() != id.name {
replace: |-
  {
scenario: thieves
nodes: 30
opens_to: thief
caught_by: convergence
property: convergence/strong-convergence
silent: [policy, delivery, durability]
