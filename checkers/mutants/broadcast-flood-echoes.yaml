about: At its second hop, a flood also goes back to its sender.
file: node/gossip/strategy.go
find: "if p != r.From {"
replace: "if p != r.From || r.Hops == 2 {"
scenario: plumtree-paper
nodes: 60
set: {strategy: flood}
caught_by: conservation
silent: [convergence, policy]
