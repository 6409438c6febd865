about: A boot believes a damaged record of which own operations are durable.
file: node/journal/recovery.go
find: "m == encodeMark(uint32(m)) {"
replace: "true {"
scenario: checkers/mutants/scenarios/damaged-durable-mark.yaml
seeds: 3
set: {kernel: 3}
caught_by: assertions
silent: [no-framing]
