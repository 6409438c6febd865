about: Only large operations wait for credit.
file: node/gossip/outbox.go
find: "len(p.queues[k]) > 0 && p.Link.Roomy()"
replace: "len(p.queues[k]) > 0 && (k < priorityLarge || p.Link.Roomy())"
scenario: slow-uplinks
caught_by: conservation
silent: [convergence, policy]
