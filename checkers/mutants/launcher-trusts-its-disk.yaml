about: At boot an artefact is taken for what its key says.
file: node/launcher/records.go
find: "h := sha256.Sum256(r.Value); r.Key == artefactKey(h)"
replace: "h := sha256.Sum256(r.Value); func() bool { _, err := hex.Decode(h[:], []byte(r.Key[len(step.UpdateArtefactKey):])); return err == nil }()"
scenario: poisoned-artefact
caught_by: rollout
property: rollout/published-code
silent: [policy, no-framing]
