about: A worker that lacks some heads of the pinned version answers for those that it has.
file: node/internal/graphtask/graphtask.go
find: "\tif err := w.checkVersion(log, name, j.heads); err != nil {"
replace: "\tj.heads = slices.DeleteFunc(j.heads, func(id op.ID) bool { return !log.Holds([]op.ID{id}) })\n\tif err := w.checkVersion(log, name, j.heads); err != nil {"
scenario: graph-tasks
nodes: 16
caught_by: compute
property: compute/task-graph-answer
silent: [policy, convergence, delivery, durability]
