about: An announced operation is awaited for only a hundredth of the timeout.
file: node/gossip/topic.go
find: "t.Now() + t.Timeout()"
replace: "t.Now() + t.Timeout()/100"
scenario: plumtree-paper
nodes: 60
set: {senders: 0}
caught_by: conservation
silent: [convergence, policy]
