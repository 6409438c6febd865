about: A node uses the first signaling service alone, and believes whom that does not know.
file: node/overlay/signaling_client.go
find: "range cfg.Services {"
replace: "range cfg.Services[:1] {"
scenario: divided-house
nodes: 30
seeds: 6
opens_to: divider
caught_by: overlay
silent: [policy, no-framing]
