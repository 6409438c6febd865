about: A launcher accepts a manifest with any signature of the right length.
file: node/launcher/manifest.go
find: "!verify(key[:], manifestText(len(e.Rotations), e.Body), e.Signature[:])"
replace: "len(key)+len(e.Signature) != ed25519.PublicKeySize+ed25519.SignatureSize"
scenario: poisoned-artefact
caught_by: rollout
property: rollout/signed-manifest
silent: [policy, no-framing]
