about: A write that has waited for the disk gets no reply if it is then invalid.
file: node/write_queue.go
find: n.deny(w.ID, err)
replace: continue
scenario: checkers/mutants/scenarios/races-in-rooms.yaml
caught_by: delivery
property: delivery/requests-answered
silent: [policy, agreement]
