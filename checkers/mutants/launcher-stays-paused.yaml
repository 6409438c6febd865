about: A launcher whose disk has once refused a commit stores nothing more until its next boot.
file: node/launcher/downloads.go
find: "l.tried, l.paused = Hash{}, false"
replace: "l.tried = Hash{}"
scenario: checkers/mutants/scenarios/release-on-full-disk.yaml
seeds: 1
caught_by: rollout
property: rollout/manifest-deadline
silent: [policy, agreement, durability]
