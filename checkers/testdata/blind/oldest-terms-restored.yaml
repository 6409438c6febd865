about: "A worker's user sets terms, later changes them, and the node restarts. The first terms bind again. The device runs jobs that its user has forbidden, or declines those that it offers to take."
file: node/internal/tasks/terms.go
find: "later(o, s.ownOp)"
replace: "later(s.ownOp, o)"
