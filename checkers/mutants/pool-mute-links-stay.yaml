about: "A connection without a greeting is kept as long as one that nobody needs."
file: node/overlay/connection_pool.go
find: "l.since+helloTimeout"
replace: "l.since+idleTimeoutInbound"
scenario: siege
nodes: 60
caught_by: bounds
silent: [policy, compute]
