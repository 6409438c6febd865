about: A neighbour's quota of pulls is never renewed, so that its pulls are refused for good.
file: node/gossip/reconcile_peer.go
find: a.windowEnd, a.pullsServed, a.opsServed = now+syncTimeout, 0, 0
replace: a.windowEnd, a.opsServed = now+syncTimeout, 0
scenario: checkers/mutants/scenarios/many-pulls.yaml
caught_by: reconciliation
property: reconciliation/serves-honest-pulls
silent: [policy]
