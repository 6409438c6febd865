about: A role can be deleted while a plan offers it.
file: node/internal/apps/subscription/plans.go
find: 's.Sources(role, offers, planType)'
replace: 's.Sources(role, offers, roleType)'
scenario: checkers/mutants/scenarios/deletions.yaml
seeds: 1
caught_by: convergence
property: convergence/access-offers-stay
silent: [policy, delivery, durability]
