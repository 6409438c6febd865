# Harmless on kernel 3, whose overlay fills a view as it loses a link, and again at each tick.
about: Neighbours who were lost to silence, as all are while a tab is frozen, are not replaced.
file: node/node.go
find: |-
  n.replica.ConnDown(in)
  		n.scheduler.Soon(maintainLinks, wait, out)
replace: |-
  n.replica.ConnDown(in)
  		if in.Reason != step.TimedOut {
  			n.scheduler.Soon(maintainLinks, wait, out)
  		}
scenario: tabs
set: {kernel: 2}
caught_by: delivery
silent: [policy]
