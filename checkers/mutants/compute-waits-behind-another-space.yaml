about: A task that waits for its user's consent in one space keeps its host from the tasks of all others.
file: node/compute/worker.go
find: if !t.space.consent || len(c.jobs) >= room {
replace: if !t.space.consent || len(keep) > 0 || len(c.jobs) >= room {
scenario: lent-twice
caught_by: compute
silent: [policy]
seeds: 8
