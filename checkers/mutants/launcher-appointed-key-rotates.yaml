about: A key that the offline root key has appointed can rotate itself away.
file: node/launcher/manifest.go
find: "\t\tcase appointed:\n"
replace: "\t\tcase appointed && i >= MaxRotations:\n"
scenario: offline-key
caught_by: rollout
property: rollout/signed-manifest
silent: [policy, no-framing]
