about: An owner signs behind a resignation that revives its removal, then refuses its own operation and blames the disk.
file: node/rights/pending.go
find: return isOverridden && removes == no
replace: return isOverridden && removes == yes
scenario: scenarios/testdata/stories/resignation-revives-a-removal.yaml
caught_by: convergence
property: convergence/no-write-on-denial
silent: [agreement, durability]
