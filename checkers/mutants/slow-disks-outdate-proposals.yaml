about: Voters make no allowance for the time that a proposal spends on slow disks.
file: node/internal/voting/clocks.go
find: "age := commitsPerProposal * v.disk.latency()"
replace: "age := time.Duration(0)"
scenario: scenarios/testdata/clocks/slow-disks-never-agree.yaml
caught_by: finality
property: finality/progress
silent: [no-framing, overlay]
