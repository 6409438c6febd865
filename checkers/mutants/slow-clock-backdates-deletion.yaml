about: Of two clocks that disagree the slower dates a deletion, which leaves the trash when the third beacon returns.
file: node/internal/voting/clocks.go
find: "return min(ms, r.latest)"
replace: "return r.earliest"
scenario: scenarios/testdata/clocks/slow-clock-after-idling.yaml
caught_by: convergence
property: convergence/deleted-in-trash
silent: [no-framing, overlay]
