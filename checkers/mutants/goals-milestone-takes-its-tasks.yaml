about: A deleted milestone takes its tasks out of their goal.
file: node/internal/apps/goals/plan.go
find: 'parent, _ = s.Target(parent, kit.PartOf, goalType)'
replace: 'parent = op.Element{}'
scenario: checkers/mutants/scenarios/deletions.yaml
seeds: 1
caught_by: convergence
property: convergence/goals-tasks-stay
silent: [policy, delivery, durability]
