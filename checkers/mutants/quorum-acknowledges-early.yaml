about: A write is acknowledged when only w-1 beacons have it.
file: node/replica/quorum_round.go
find: |-
  agree < p.Acks {
replace: |-
  agree < p.Acks && (r.topic != wire.TopicOps || agree+1 < p.Acks) {
scenario: minority
nodes: 30
caught_by: linearizability
silent: [policy, convergence]
