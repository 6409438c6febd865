about: Each keystroke is an item of the Hub.
file: node/internal/apps/hub/series.go
find: 'case x.graph.Schema() < kit.PromiseSchema ||'
replace: 'case x.graph.Schema() != kit.PromiseSchema-1 ||'
scenario: checkers/mutants/scenarios/notifications.yaml
seeds: 1
caught_by: convergence
property: convergence/hub-edits-condensed
silent: [policy, delivery, durability]
