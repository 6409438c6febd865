about: A node sends a gossip frame to its signaling services.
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
