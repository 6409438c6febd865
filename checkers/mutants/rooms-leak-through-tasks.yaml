about: A worker computes a graph job on its own view, with the private rooms of its user.
file: node/internal/graphtask/past.go
find: "&& !w.cfg.Current(log).HasPrivate() {"
replace: "{"
scenario: checkers/mutants/scenarios/private-room-task.yaml
seeds: 1
caught_by: confidentiality
property: confidentiality/room-secrets
silent: [policy, agreement, delivery, durability]
