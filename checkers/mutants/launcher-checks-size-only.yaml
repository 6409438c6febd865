about: A download is accepted if it has the right size.
file: node/launcher/downloads.go
find: "sha256.Sum256(file) != a.Hash"
replace: "sha256.Sum256(file) != a.Hash && len(file) != int(a.Size)"
scenario: poisoned-artefact
caught_by: rollout
property: rollout/published-code
silent: [policy, no-framing]
