about: A write is durable on the word of one beacon of three.
file: node/replica/quorum_round.go
find: "agree < p.Acks {"
replace: "agree < p.Acks-1 {"
scenario: forgetful-beacon
nodes: 30
opens_to: amnesiac
caught_by: durability
silent: [policy, convergence]
