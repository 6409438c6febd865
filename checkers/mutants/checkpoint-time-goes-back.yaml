about: A proposer follows the voters' clocks to before the last checkpoint.
file: node/internal/voting/clocks.go
find: "return max(v.present().earliest, v.afterTip((v.now.Mono-v.enteredAt)/2))"
replace: "return v.present().earliest"
scenario: scenarios/testdata/clocks/all-clocks-set-back.yaml
caught_by: finality
property: finality/time-never-goes-back
silent: [no-framing, overlay]
