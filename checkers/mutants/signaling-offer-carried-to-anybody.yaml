about: A neighbour passes an offer on to another than whom it is for.
file: node/overlay/signaler.go
find: |-
  l.Peer == f.Peer && carries(l)
replace: |-
  l.Peer >= f.Peer && carries(l)
scenario: signaling-down
nodes: 60
caught_by: signaling
silent: [policy]
