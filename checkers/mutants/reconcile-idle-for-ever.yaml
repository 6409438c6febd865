about: A neighbour who held the same is all but never compared with again.
file: node/gossip/reconciler.go
find: "pause = idlePeriods"
replace: "pause = idlePeriods * idlePeriods"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
