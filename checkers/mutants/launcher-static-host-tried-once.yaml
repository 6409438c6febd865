about: A launcher never asks the static host again for an artefact that it once failed to deliver.
file: node/launcher/downloads.go
find: "l.tried, l.paused = Hash{}, false"
replace: "l.paused = false"
scenario: checkers/mutants/scenarios/hosting-recovers.yaml
caught_by: rollout
property: rollout/staging-deadline
silent: [policy, agreement, durability]
