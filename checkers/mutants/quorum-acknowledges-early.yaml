about: A write is acknowledged when one beacon less than w has it.
file: node/replica/quorum_round.go
find: |-
  agree < p.Acks {
replace: |-
  agree < p.Acks && (r.topic != wire.TopicOps || agree+1 < p.Acks) {
scenario: minority
nodes: 30
caught_by: linearizability
silent: [policy, convergence]
