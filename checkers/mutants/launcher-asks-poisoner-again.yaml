about: A launcher asks again a peer that has served a false artefact.
file: node/launcher/peers.go
find: "!slices.Contains(l.distrusted, k.peer)"
replace: "!slices.Contains(l.distrusted, 0)"
scenario: poisoned-artefact
opens_to: poisoner
caught_by: rollout
property: rollout/poisoner-avoided
silent: [policy, no-framing]
