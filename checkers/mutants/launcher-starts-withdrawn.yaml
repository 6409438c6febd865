about: A withdrawal applies only to the bundled artefact.
file: node/launcher/choice.go
find: "a != nil && !a.Withdrawn &&"
replace: "a != nil && !(a.Withdrawn && h == bundled.Hash) &&"
scenario: withdrawn-release
caught_by: rollout
property: rollout/withdrawal
silent: [policy, no-framing]
