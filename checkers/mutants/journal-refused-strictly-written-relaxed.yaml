about: What was to be strict, and was refused, is written relaxed, and receipts owed for it wait.
file: node/journal/disk.go
find: strict || d.needStrict ||
replace: strict && !d.needStrict ||
scenario: full-disk
caught_by: durability
silent: [policy, convergence]
