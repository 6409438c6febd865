about: The journal does not know of the commits of private tasks, so a full disk that refuses one also denies the user's next write.
file: node/journal/hints.go
find: "j.disk.inFlight = append(j.disk.inFlight, commit{id: id, hint: true})"
replace: "_ = commit{id: id, hint: true}"
scenario: checkers/mutants/scenarios/tasks-on-a-full-disk.yaml
caught_by: durability
property: durability/room-for-own-writes
silent: [policy, convergence, compute]
