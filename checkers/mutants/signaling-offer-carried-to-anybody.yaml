about: A neighbour relays an offer to the wrong peer.
file: node/overlay/signaling_client.go
find: |-
  l.Peer == f.Peer && canRelay(l)
replace: |-
  l.Peer >= f.Peer && canRelay(l)
scenario: signaling-down
nodes: 60
caught_by: signaling
silent: [policy]
