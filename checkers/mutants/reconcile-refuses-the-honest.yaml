about: The first pull of a spell is one too many.
file: node/gossip/supply.go
find: "p.served > spellPulls"
replace: "p.served < spellPulls"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
