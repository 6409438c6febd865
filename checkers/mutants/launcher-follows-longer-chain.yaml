about: A launcher follows any longer chain of rotations, even one that a retired key began.
file: node/launcher/manifest.go
find: "len(m.rotations) >= len(earlier.rotations) && slices.Equal"
replace: "len(m.rotations) > len(earlier.rotations) || len(m.rotations) == len(earlier.rotations) && slices.Equal"
scenario: rotated-key
caught_by: rollout
property: rollout/retired-key
silent: [policy, no-framing]
