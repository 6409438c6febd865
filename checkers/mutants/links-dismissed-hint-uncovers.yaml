about: Dismissing a hint shows the one that it had replaced.
file: node/internal/apps/kit/links.go
find: 'seen[s.InitialText(hint, "kind")] = true'
replace: 'seen[s.InitialText(hint, "value")] = true'
scenario: checkers/mutants/scenarios/deletions.yaml
seeds: 1
caught_by: convergence
property: convergence/hints-stay-replaced
silent: [policy, delivery, durability]
