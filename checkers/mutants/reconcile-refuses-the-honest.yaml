about: The first pull of a spell is one too many.
file: node/gossip/supply.go
find: "x.served > spellPulls"
replace: "x.served < spellPulls"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
