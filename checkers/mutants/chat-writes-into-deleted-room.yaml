about: A deleted room accepts messages, which nobody is shown.
file: node/private_scopes.go
find: 'if addsToChat && !scope.IsZero()'
replace: 'if addsToChat && scope.IsZero()'
scenario: checkers/mutants/scenarios/deleted-room.yaml
seeds: 1
caught_by: convergence
silent: [policy, delivery]
