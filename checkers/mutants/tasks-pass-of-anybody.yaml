about: A worker does not verify the pass, so a guest can send jobs in a member's name.
file: node/internal/tasks/assignment.go
find: "if !ts.verify(m.User, passText(s, ts.device()), m.Pass) {"
replace: "if len(m.Pass) == 0 {"
scenario: freeloaders
opens_to: freeloader
caught_by: compute
property: compute/task-requester-right
silent: [policy, convergence, delivery, durability]
