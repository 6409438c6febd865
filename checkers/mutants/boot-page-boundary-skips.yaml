about: The next page starts after a later key than the last one read, so records between two pages are skipped.
file: node/opening.go
find: "return o.boot.Disk[len(o.boot.Disk)-1].Key + \"\\x00\""
replace: "last := o.boot.Disk[len(o.boot.Disk)-1].Key\n\treturn last[:max(1, len(last)-18)] + \"\\xff\""
scenario: paged-boot
caught_by: bounds
property: bounds/boot-reads
silent: [policy, no-framing]
