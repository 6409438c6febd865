about: The node reads in pages, but verifies them all in the step of the last one.
file: node/opening.go
find: "if n.journal.Scan(page.Records, n.out); !page.More {"
replace: "if !page.More {\n\t\t\tn.journal.Scan(o.boot.Disk, n.out)"
scenario: paged-boot
set: {operations: 700}
caught_by: bounds
property: bounds/boot-step
silent: [policy, no-framing]
