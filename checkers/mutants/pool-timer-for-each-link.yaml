about: "Each connection that comes sets a timer of its own."
file: node/overlay/pool.go
find: "\to.shed(out)\n}"
replace: "\to.shed(out)\n\tout.SetTimer(step.TimerID(out.NextConn), abandoned)\n}"
scenario: siege
nodes: 60
caught_by: bounds
silent: [policy, compute]
