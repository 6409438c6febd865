about: A module can be deleted with the lessons in it.
file: node/internal/apps/learn/writes.go
find: 'kit.Each(c.parts[module],'
replace: 'kit.Each(c.parts[module][:0],'
scenario: checkers/mutants/scenarios/deletions.yaml
seeds: 1
caught_by: convergence
property: convergence/learn-lessons-stay
silent: [policy, delivery, durability]
