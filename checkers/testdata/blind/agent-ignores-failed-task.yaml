about: "An agent runs with verify, and one of its tasks fails, as when no worker is left before the deadline. The run never gets its last reply, and keeps one of the node's 16 places for runs."
file: node/internal/agents/jobs.go
find: "(u.State == tasks.Done || u.State == tasks.Failed)"
replace: "u.State == tasks.Done"
