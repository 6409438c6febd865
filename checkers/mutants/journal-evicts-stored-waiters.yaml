about: A full causal buffer drops operations that a boot has read from the disk, although no peer has them.
file: node/journal/journal.go
find: l.buffer.addStored(o, j.missing)
replace: l.buffer.add(o, j.missing, 0, func(*waiter) {})
scenario: checkers/mutants/scenarios/own-writes-wait-at-boot.yaml
caught_by: convergence
property: convergence/acknowledged-writes
silent: [policy]
