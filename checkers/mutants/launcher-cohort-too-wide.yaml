about: The place of a device in a rollout is taken modulo 64.
file: node/launcher/choice.go
find: "% 100)"
replace: "% 64)"
scenario: rolling-upgrade
caught_by: rollout
property: rollout/cohort
silent: [policy, no-framing]
