about: A manifest is committed without strict durability.
file: node/launcher/records.go
find: "recordsCommit, true,"
replace: "recordsCommit, false,"
scenario: rolling-upgrade
caught_by: rollout
property: rollout/manifest-order
silent: [policy, no-framing]
