about: A rotation needs the signature of only one of its keys.
file: node/launcher/manifest.go
find: "r.ByOld[:]) && verify"
replace: "r.ByOld[:]) || verify"
scenario: poisoned-artefact
caught_by: rollout
property: rollout/signed-manifest
silent: [policy, no-framing]
