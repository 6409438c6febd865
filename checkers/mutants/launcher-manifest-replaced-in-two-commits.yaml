about: A launcher deletes its manifest in one transaction and writes it in the next. Only a crash in the 8 ms between them loses it.
file: node/launcher/records.go
find: "\tl.out.Commit(recordsCommit, true, put, l.obsolete)\n"
replace: "\tl.out.Commit(estimateCommit, true, nil, []string{step.UpdateManifestKey})\n\tl.out.Commit(recordsCommit, true, put, l.obsolete)\n"
scenario: checkers/mutants/scenarios/crash-while-saving-a-manifest.yaml
caught_by: rollout
property: rollout/manifest-order
silent: [policy, no-framing]
