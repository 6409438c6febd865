about: The first pull of a spell is one too many.
file: node/gossip/reconcile_serve.go
find: "p.pullsServed > maxPullsPerWindow"
replace: "p.pullsServed < maxPullsPerWindow"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
