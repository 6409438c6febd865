about: The time of connection is recorded only for inbound links, so an outbound one may be closed before its handshake.
file: node/overlay/overlay.go
find: |2-
  		l = &Link{Conn: in.Conn, Peer: in.Peer}
  		o.addLink(l)
  	}
  	l.up, l.since, l.credit = true, now, step.SendCredit
replace: |2-
  		l = &Link{Conn: in.Conn, Peer: in.Peer, since: now}
  		o.addLink(l)
  	}
  	l.up, l.credit = true, step.SendCredit
scenario: crash-storm
nodes: 60
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute, convergence]
