about: A page with fewer records than the limit is taken for the last, although the limit on bytes cut it short.
file: node/opening.go
find: "!page.More {"
replace: "len(page.Records) < n.cfg.pageRecords() {"
scenario: paged-boot
caught_by: bounds
property: bounds/boot-reads
silent: [policy, no-framing]
