about: 6,000 of a peer's operations may wait for their parents, not 4,096.
file: node/internal/limits/limits.go
find: "WaitingOps       = 4096"
replace: "WaitingOps       = 6000"
scenario: siege
nodes: 60
caught_by: nothing
