about: Large operations are sent whether a link has credit or not.
file: node/gossip/outbox.go
find: "len(p.queues[k]) > 0 && p.Link.Roomy()"
replace: "len(p.queues[k]) > 0 && (p.Link.Roomy() || k == priorityLarge)"
scenario: flooders
nodes: 30
opens_to: flooder
caught_by: conservation
silent: [policy, no-framing]
