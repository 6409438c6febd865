about: A tab that is short of room drops the files in the trash.
file: node/internal/content/retention.go
find: "return it.Pins&(own|promised) == 0"
replace: "return !s.Beacon"
scenario: scenarios/testdata/trash/file-on-full-disks.yaml
seeds: 1
caught_by: convergence
property: convergence/file-retained
says: can still be restored
silent: [policy, delivery]
