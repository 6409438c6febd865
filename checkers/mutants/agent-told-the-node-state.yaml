about: A refused call is answered with the user's identity beside the denial.
file: node/internal/agents/calls.go
find: "r.answer(agent.Denied, codec.Encode(d))"
replace: "r.answer(agent.Denied, codec.Encode(map[string]any{\"code\": d.Code, \"why\": d.Why, \"user\": r.user[:]}))"
scenario: hostile-agents
nodes: 18
caught_by: agents
property: agents/only-answers
silent: [agreement, no-framing, delivery]
