about: A holder takes another's receipt for valid after a new boot, so lost copies are not replaced.
file: node/internal/content/watch.go
find: "s.onAnswer(w, boot != w.boot)"
replace: "s.onAnswer(w, w.boot == bootID{})"
scenario: checkers/mutants/scenarios/disks-lost-in-turn.yaml
seeds: 1
caught_by: convergence
property: convergence/file-kept
silent: [policy, agreement, delivery, durability]
