about: Of several insertions of one operation only the last one's characters are counted, so that two have one name.
file: node/op/decode.go
find: "*runes += e.N"
replace: "*runes = e.N"
scenario: drafting
nodes: 16
caught_by: convergence
silent: [policy, compute, delivery, durability]
