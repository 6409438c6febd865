about: A range of one operation is split again if a Byzantine peer says that it differs.
file: node/gossip/setdiff/ranges.go
find: "len(s) == 1"
replace: "len(s) == 0"
scenario: boasters
nodes: 30
caught_by: reconciliation
silent: [policy]
