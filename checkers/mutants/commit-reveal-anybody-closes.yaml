about: A close from any device makes the workers reveal.
file: node/compute/round.go
find: " && p.log.Entries[t.entry].Op.Device == o.Device"
replace: ""
scenario: checkers/mutants/scenarios/close-by-a-copier.yaml
caught_by: compute
property: compute/reveal-after-close
silent: [policy]
