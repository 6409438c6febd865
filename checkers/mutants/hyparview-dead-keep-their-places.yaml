about: "A neighbour that does not answer is waited for as long as a link that nobody needs."
file: node/overlay/connection_pool.go
find: "l.probedAt+probeTimeout"
replace: "l.probedAt+idleTimeoutInbound"
scenario: flapping
nodes: 60
caught_by: overlay
silent: [policy, compute]
