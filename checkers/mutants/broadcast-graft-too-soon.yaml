about: What was announced is waited for a hundredth of the timeout.
file: node/gossip/topic.go
find: "t.Now() + t.Timeout()"
replace: "t.Now() + t.Timeout()/100"
scenario: plumtree-paper
nodes: 60
set: {senders: 0}
caught_by: conservation
silent: [convergence, policy]
