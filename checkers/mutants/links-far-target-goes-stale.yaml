about: A subscribed view keeps the old title and state of a link's target in another space.
file: node/internal/apps/kit/far_targets.go
find: if now != target.shown {
replace: if now.Element != target.shown.Element {
scenario: linked-spaces
seeds: 1
caught_by: convergence
property: convergence/links-between-spaces
silent: [policy, secret, delivery, durability]
