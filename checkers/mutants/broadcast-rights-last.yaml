about: Rights operations are queued with the large operations.
file: node/gossip/outbox.go
find: "return priorityRights"
replace: "return priorityLarge"
scenario: slow-uplinks
caught_by: conservation
silent: [convergence, policy]
