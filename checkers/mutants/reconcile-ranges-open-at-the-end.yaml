about: The requester omits the last key of each range, and is sent operations that it already has.
file: node/gossip/setdiff/ranges.go
find: "r.Last) > 0"
replace: "r.Last) >= 0"
scenario: late-joiner
nodes: 30
caught_by: reconciliation
silent: [policy]
