about: A damaged durable mark of format 2 is believed.
file: node/journal/internal/layout/marks.go
find: "len(value) != markBytes || binary.BigEndian.Uint32(value) != ^binary.BigEndian.Uint32(value[4:])"
replace: "len(value) != markBytes"
scenario: checkers/mutants/scenarios/damaged-durable-mark.yaml
seeds: 3
caught_by: assertions
silent: [no-framing]
