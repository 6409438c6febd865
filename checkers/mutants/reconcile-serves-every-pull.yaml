about: A neighbour is served ten times its limit of pulls.
file: node/gossip/reconcile_serve.go
find: "p.pullsServed > maxPullsPerWindow"
replace: "p.pullsServed > 10*maxPullsPerWindow"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
