about: Bytes that are no frame bring the node down.
file: node/packet.go
find: n.drop(l, err.Error(), len(frame))
replace: panic(err)
scenario: mixed-kernels
nodes: 20
caught_by: panic
silent: [compute]
