about: "What a file brings is not drawn in the views that are open."
file: node/receive.go
find: |2-
  			n.gossip.Push(log.ID, admitted, l.Conn, n.out)
  		}
  		n.resumeReceipts(n.journal.Regained(log, admitted, n.out))
  		n.scheduler.Soon(flushDisk, flushDelay, n.out)
  		n.changed()
replace: |2-
  			n.gossip.Push(log.ID, admitted, l.Conn, n.out)
  			n.changed()
  		}
  		n.resumeReceipts(n.journal.Regained(log, admitted, n.out))
  		n.scheduler.Soon(flushDisk, flushDelay, n.out)
scenario: read-back
caught_by: convergence
silent: [policy, compute, durability]
