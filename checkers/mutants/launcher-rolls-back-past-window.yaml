about: A launcher takes every disk for one that disk format 1 can read.
file: node/launcher/choice.go
find: "a.DiskFormat >= l.diskNeeds"
replace: "a.DiskFormat >= min(1, l.diskNeeds)"
scenario: late-rollback
caught_by: rollout
property: rollout/readable-disk
silent: [policy, no-framing]
