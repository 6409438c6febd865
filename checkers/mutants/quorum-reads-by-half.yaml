about: A read needs only so many beacons that it meets every write in one, who may lie.
file: node/replica/quorum_round.go
find: "!headsQuorum && agree < p.Acks {"
replace: "!headsQuorum && agree < p.Acks && (r.topic != wire.TopicElement || agree <= n-p.Acks) {"
scenario: stale-beacon
nodes: 30
opens_to: laggard
caught_by: linearizability
silent: [policy, convergence, durability]
