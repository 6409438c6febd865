about: Of two tasks that start on the same day, a timeline shows the newer first. It also prefers the newer for its critical path.
file: node/internal/apps/goals/task_views.go
find: "cmp.Compare(c.start[i], c.start[j]), i-j)"
replace: "cmp.Compare(c.start[i], c.start[j]), j-i)"
also:
  - file: node/internal/apps/goals/schedule.go
    find: "\tfor day := c.end(some); ; {\n"
    replace: "\tfor day := c.end(some); ; {\n\t\tsome = slices.Clone(some)\n\t\tslices.Reverse(some)\n"
scenario: goals-day
caught_by: nothing
