about: A write is durable when one beacon of three acknowledges it.
file: node/replica/quorum_round.go
find: "agree < p.Acks {"
replace: "agree < p.Acks-1 {"
scenario: forgetful-beacon
nodes: 30
opens_to: amnesiac
caught_by: durability
silent: [policy, convergence]
