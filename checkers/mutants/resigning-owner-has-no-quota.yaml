about: An owner whose resignation is being saved signs a write beyond the quota, which then applies, and blames the disk.
file: node/rights/quota.go
find: i := slices.IndexFunc(pending, resigns)
replace: i := slices.IndexFunc(pending[:0], resigns)
scenario: scenarios/testdata/defects/write-while-resigning.yaml
caught_by: convergence
property: convergence/no-write-on-denial
silent: [agreement, durability]
