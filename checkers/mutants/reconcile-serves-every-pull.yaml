about: A neighbour is served ten times the pulls that it may have.
file: node/gossip/reconcile_serve.go
find: "p.pullsServed > maxPullsPerWindow"
replace: "p.pullsServed > 10*maxPullsPerWindow"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
