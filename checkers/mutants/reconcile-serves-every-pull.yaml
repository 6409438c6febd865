about: A neighbour is served ten times the pulls that it may have.
file: node/gossip/supply.go
find: "p.served > spellPulls"
replace: "p.served > 10*spellPulls"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
