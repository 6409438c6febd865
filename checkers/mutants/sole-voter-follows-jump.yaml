about: The only beacon believes a jump of its clock at once, and empties the trash.
file: node/internal/voting/clocks.go
find: "if len(v.tip.Voters.Members) == 1 && v.steady.hasJumped {"
replace: "if false {"
scenario: scenarios/testdata/clocks/sole-clock-jumps.yaml
caught_by: convergence
property: convergence/deleted-in-trash
silent: [no-framing, overlay]
