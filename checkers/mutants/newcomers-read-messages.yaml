about: Messages are written under the key that later members get.
file: node/op/scope.go
find: 		return kinds.Lasting(d.Kind)
replace: 		return true
scenario: checkers/mutants/scenarios/newcomer.yaml
seeds: 1
caught_by: confidentiality
property: confidentiality/key-rotation
silent: [policy, agreement, delivery, durability]
