- defence: A manifest must be signed by the current key.
  file: node/launcher/manifest.go
  mutants: [launcher-any-signer]
  test: TestEveryBitIsSigned
- defence: A key rotation must be signed by the old key and the new.
  file: node/launcher/manifest.go
  mutants: [launcher-self-signed-rotation]
  test: TestRotation
- defence: After an appointment, only the root key can replace the signing key.
  file: node/launcher/manifest.go
  mutants: [launcher-appointed-key-rotates]
  test: TestAppointment
- defence: Rotations are compared by their keys, since a thief can sign his key's rotation again.
  file: node/launcher/manifest.go
  untested: The simulated thief keeps the genuine signatures.
  test: TestRotationSignedAgain
- defence: A manifest must have every rotation that the host knows.
  file: node/launcher/manifest.go
  mutants: [launcher-follows-longer-chain]
  test: TestRotation
- defence: A rotation outranks any sequence number.
  file: node/launcher/manifest.go
  untested: In the scenarios every host learns of the rotation before the thief signs.
  test: TestRotation
- defence: A manifest has limits on its size, its lists and its values.
  file: node/launcher/manifest.go
  untested: Only the developer's key can sign a body, and the harness signs valid ones.
  test: TestInvalidManifests
- defence: An older manifest is refused.
  file: node/launcher/downloads.go
  mutants: [launcher-accepts-replay]
- defence: A manifest is committed strictly.
  file: node/launcher/records.go
  mutants: [launcher-relaxed-manifest]
- defence: A download must match its hash.
  file: node/launcher/downloads.go
  mutants: [launcher-checks-size-only]
- defence: An artefact on the disk must match its hash at boot.
  file: node/launcher/records.go
  mutants: [launcher-trusts-its-disk]
- defence: An expired manifest starts no download.
  file: node/launcher/choice.go
  mutants: [launcher-expiry-by-uptime]
  test: TestClockFarAhead
- defence: A withdrawn artefact is not started.
  file: node/launcher/choice.go
  mutants: [launcher-starts-withdrawn]
  test: TestNothingToStart
- defence: A halted release is not started for the first time.
  file: node/launcher/choice.go
  mutants: [launcher-halt-spares-staged]
- defence: Only the cohort starts a release.
  file: node/launcher/choice.go
  mutants: [launcher-cohort-too-wide]
- defence: A release that cannot read the disk is not started.
  file: node/launcher/choice.go
  mutants: [launcher-rolls-back-past-window]
- defence: A grace period does not depend on the wall clock.
  file: node/launcher/minimum.go
  mutants: [launcher-grace-by-wall-clock]
  test: TestGracePeriod
- defence: A node is told to refuse releases below the minimum.
  file: node/launcher/launcher.go
  mutants: [launcher-minimum-keeps-links]
- defence: Peers are asked when the static host fails.
  file: node/launcher/downloads.go
  mutants: [launcher-peers-only-after-poison]
- defence: A peer that has served poison is not asked again.
  file: node/launcher/peers.go
  mutants: [launcher-asks-poisoner-again]
  test: TestBadSourcesArePassedOver
- defence: A peer that is silent, or sends a short chunk, loses its turn.
  file: node/launcher/peers.go
  untested: No strategy stalls a transfer.
  test: TestBadSourcesArePassedOver
- defence: A launcher serves at a limited rate, and not on a connection that is backed up.
  file: node/launcher/serve.go
  untested: No strategy floods a launcher with requests.
  test: TestServingIsLimited
- defence: An artefact does not take the last quarter of a known quota.
  file: node/launcher/records.go
  untested: No scenario combines a rollout with a reported quota.
  test: TestArtefactLeavesTheReserve
