about: A neighbour passes an offer on to another than whom it is for.
file: node/overlay/signaling_client.go
find: |-
  l.Peer == f.Peer && canRelay(l)
replace: |-
  l.Peer >= f.Peer && canRelay(l)
scenario: signaling-down
nodes: 60
caught_by: signaling
silent: [policy]
