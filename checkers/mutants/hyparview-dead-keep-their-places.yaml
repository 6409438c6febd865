about: An unresponsive neighbour gets the long timeout of an unused link.
file: node/overlay/connection_pool.go
find: "l.probedAt+o.probeTimeout()"
replace: "l.probedAt+idleTimeoutInbound"
scenario: checkers/mutants/scenarios/power-loss-short-cycle.yaml
caught_by: overlay
property: overlay/failure-detection
silent: [policy, compute]
