about: The node reads in pages, but admits the whole journal in one step.
file: node/opening.go
find: "n.journal.Advance(slice, n.out)"
replace: "n.journal.Advance(1<<30, n.out)"
scenario: paged-boot
caught_by: bounds
property: bounds/boot-step
silent: [policy, no-framing]
