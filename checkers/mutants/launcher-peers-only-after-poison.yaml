about: A launcher turns to its peers after a false artefact, but not when the static host is down.
file: node/launcher/downloads.go
find: "in.Err != \"\" || !l.offerArtefact"
replace: "in.Err == \"\" && !l.offerArtefact"
scenario: update-from-peers
caught_by: rollout
property: rollout/peer-supply
silent: [policy, no-framing]
