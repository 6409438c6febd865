about: "Under charter version 3, an open task with days spent depends on another open task. The timeline shows too little slack, even a negative one, for the tasks before it."
file: node/internal/apps/goals/schedule.go
find: "latest[i]-c.tasks[i].left()"
replace: "latest[i]-c.tasks[i].days()"
