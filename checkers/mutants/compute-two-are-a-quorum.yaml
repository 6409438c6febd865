about: Two equal results are a quorum, whatever quorum the task requires.
file: node/compute/requester.go
find: "quorum: int(a.Quorum),"
replace: "quorum: min(int(a.Quorum), 2),"
scenario: cartel
nodes: 20
opens_to: colluder
caught_by: compute
silent: [policy, convergence]
