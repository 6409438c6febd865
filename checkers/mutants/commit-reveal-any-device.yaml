about: A commitment does not cover its device, so a copier opens a copy of it with a copy of the reveal.
file: node/op/commit_reveal.go
find: "r.Task[:], device[:], "
replace: "r.Task[:], "
scenario: commit-reveal
opens_to: copier
caught_by: compute
property: compute/correct-result
silent: [policy]
