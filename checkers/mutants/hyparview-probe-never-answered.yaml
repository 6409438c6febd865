about: "A neighbour that was asked whether it is there is given up although it answered."
file: node/overlay/pool.go
find: "l.heard, l.probed = o.now, 0"
replace: "l.heard = o.now"
scenario: hyparview-paper
nodes: 60
caught_by: overlay
silent: [policy, compute]
