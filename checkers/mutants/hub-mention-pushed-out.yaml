about: Newer events push an unread mention out of the notifications.
file: node/internal/apps/hub/feeds.go
find: 'n.mentions, x.newest(sel, maxItems)'
replace: 'n.mentions, x.newest(sel, 0)'
scenario: checkers/mutants/scenarios/notifications.yaml
seeds: 1
caught_by: convergence
property: convergence/hub-mentions
silent: [policy, delivery, durability]
