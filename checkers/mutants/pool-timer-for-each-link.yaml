about: Each new connection sets its own timer.
file: node/overlay/connection_pool.go
find: "\to.evictIdlest(out)\n}"
replace: "\to.evictIdlest(out)\n\tout.SetTimer(step.TimerID(out.NextConn), idleTimeoutInbound)\n}"
scenario: siege
nodes: 60
caught_by: bounds
silent: [policy, compute]
