about: Operations are pushed only when the next batch of announcements is due, so every hop waits for it.
file: node/gossip/outbox.go
find: "for len(p.queues[k]) > 0 && p.Link.Roomy() &&"
replace: "for len(p.queues[k]) > 0 && p.Link.Roomy() && b.announceAt <= b.now &&"
scenario: calm-gossip
caught_by: assertions
says: delivery p90
silent: [convergence, delivery, durability]
