about: The view of invalidated writes does not decrypt a private room's messages.
file: node/module_effect.go
find: "Plain: n.decrypted(log)"
replace: "Plain: log"
scenario: checkers/mutants/scenarios/room-message-recovered.yaml
seeds: 1
caught_by: policy
silent: [no-framing, durability]
property: policy/losses-reported
