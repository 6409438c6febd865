about: A launcher stops looking for manifests once the static host has failed to deliver one.
file: node/launcher/downloads.go
find: "\t\tl.fetchingManifest = false\n"
replace: "\t\tl.fetchingManifest = in.Err != \"\"\n"
scenario: checkers/mutants/scenarios/hosting-recovers.yaml
caught_by: rollout
property: rollout/manifest-deadline
silent: [policy, agreement, durability]
