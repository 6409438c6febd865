about: A neighbour that had the same operations is almost never compared with again.
file: node/gossip/reconciler.go
find: "pause = idlePeriods"
replace: "pause = idlePeriods * idlePeriods"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
