about: A node sends a frame of gossip to its signaling services.
file: node/overlay/signaling_client.go
find: |-
  sendToService(l.conn, &f, out)
replace: |-
  sendToService(l.conn, &f, out)
  if i > 0 {
  sendToService(l.conn, &wire.Heads{}, out)
  }
scenario: nat-hell
nodes: 60
caught_by: signaling
silent: [policy]
