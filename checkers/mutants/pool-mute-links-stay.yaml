about: A connection without a handshake gets the long timeout of an unused link.
file: node/overlay/connection_pool.go
find: "l.since+helloTimeout"
replace: "l.since+idleTimeoutInbound"
scenario: siege
nodes: 60
caught_by: bounds
silent: [policy, compute]
