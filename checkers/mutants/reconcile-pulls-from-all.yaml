about: Any neighbour who has not boasted may be pulled from at once.
file: node/gossip/reconcile_schedule.go
find: "s.turnHolder.suspect && !p.suspect"
replace: "!p.suspect"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
