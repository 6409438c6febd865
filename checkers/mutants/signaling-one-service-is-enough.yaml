about: A node uses only the first signaling service, and trusts its report that a peer is unknown.
file: node/overlay/signaling_client.go
find: "range cfg.Services {"
replace: "range cfg.Services[:1] {"
scenario: divided-house
nodes: 30
seeds: 6
opens_to: divider
caught_by: overlay
silent: [policy, no-framing]
