about: Who leaves a catch-up without an answer is asked again at once, though there are others.
file: node/gossip/gossip.go
find: return s.retryAt <= now })
replace: return s.until <= now })
scenario: withholders
nodes: 60
set: {kernel: 2}
caught_by: delivery
silent: [policy, compute]
