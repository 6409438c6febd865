about: A node remembers every operation that it evicted from the causal buffer.
file: node/journal/buffer.go
find: "s.evicted > b.maxWaiting() {"
replace: "s.evicted < 0 {"
scenario: checkers/mutants/scenarios/endless-orphans.yaml
seeds: 1
caught_by: bounds
property: bounds/queue-lengths
silent: [no-framing]
