about: Large operations go before small ones.
file: node/gossip/outbox.go
find: "<= smallBytes"
replace: "> smallBytes"
scenario: slow-uplinks
caught_by: conservation
silent: [convergence, policy]
