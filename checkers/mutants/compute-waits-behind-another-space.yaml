about: A task that waits for consent in one space blocks the host's tasks in all other spaces.
file: node/compute/worker.go
find: if !t.space.consent || len(c.jobs) >= room
replace: if !t.space.consent || len(keep) > 0 || len(c.jobs) >= room
scenario: lent-twice
caught_by: compute
silent: [policy]
seeds: 8
