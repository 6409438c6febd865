about: A node sends a frame of gossip to its signaling services.
file: node/overlay/signaler.go
find: |-
  tellService(l.conn, &f, out)
replace: |-
  tellService(l.conn, &f, out)
  if i > 0 {
  tellService(l.conn, &wire.Heads{}, out)
  }
scenario: nat-hell
nodes: 60
caught_by: signaling
silent: [policy]
