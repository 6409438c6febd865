about: A read quorum intersects a write quorum in only one beacon, which may be Byzantine.
file: node/replica/quorum_round.go
find: "!headsQuorum && agree < p.Acks {"
replace: "!headsQuorum && agree < p.Acks && (r.topic != wire.TopicElement || agree <= n-p.Acks) {"
scenario: stale-beacon
nodes: 30
opens_to: laggard
caught_by: linearizability
silent: [policy, convergence, durability]
