about: An unresponsive neighbour gets the long timeout of an unused link.
file: node/overlay/connection_pool.go
find: "l.probedAt+probeTimeout"
replace: "l.probedAt+idleTimeoutInbound"
scenario: flapping
nodes: 60
caught_by: overlay
silent: [policy, compute]
