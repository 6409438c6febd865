about: A neighbour may send a whole cycle's allowance of random walks in each tick.
file: node/overlay/membership.go
find: "Cycle/maxWalksPerCycle"
replace: "Cycle/Ticks/maxWalksPerCycle"
scenario: siege
nodes: 60
caught_by: bounds
silent: [policy, compute]
