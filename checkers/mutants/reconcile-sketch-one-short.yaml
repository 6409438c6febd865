about: The oldest operation that a sketch reveals is not supplied.
file: node/gossip/setdiff/decoder.go
find: "return indexes, len(left) == 0"
replace: "return indexes[min(1, len(indexes)):], len(left) == 0"
scenario: late-joiner
nodes: 30
caught_by: reconciliation
silent: [policy]
