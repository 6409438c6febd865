about: A neighbour that leaves a catch-up unanswered is asked again at once, although there are others.
file: node/gossip/gossip.go
find: return s.retryAt <= now })
replace: return s.until <= now })
scenario: withholders
nodes: 60
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
