about: Any neighbour who has not boasted may be pulled from at once.
file: node/gossip/claim.go
find: "s.holder.suspect && !p.suspect"
replace: "!p.suspect"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
