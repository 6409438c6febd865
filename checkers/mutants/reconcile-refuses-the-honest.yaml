about: The first pull in a rate-limit window is already refused.
file: node/gossip/reconcile_serve.go
find: "p.pullsServed > maxPullsPerWindow"
replace: "p.pullsServed < maxPullsPerWindow"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
