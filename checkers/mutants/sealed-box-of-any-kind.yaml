about: A node applies a sealed operation of a kind that is never sealed.
file: node/op/sealed.go
find: |-
  if !Sealable(u.Kind) && (
replace: |-
  if u.Kind == "" && (
scenario: thieves
nodes: 30
opens_to: thief
caught_by: convergence
property: convergence/strong-convergence
silent: [policy, delivery, durability]
