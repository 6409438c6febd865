about: What somebody read from a backup stays in memory until a neighbour brings something else, and is lost with the tab.
file: node/receive.go
find: |2-
  		}
  		n.resumeReceipts(n.journal.Regained(log, admitted, n.out))
  		n.scheduler.Soon(flushDisk, flushDelay, n.out)
replace: |2-
  			n.scheduler.Soon(flushDisk, flushDelay, n.out)
  		}
  		n.resumeReceipts(n.journal.Regained(log, admitted, n.out))
scenario: backups
caught_by: durability
silent: [policy, compute]
