about: Who asks for what is around a thing is shown only where relations lead from it.
file: node/graph/query_parse.go
find: "in: both || back"
replace: "in: back"
scenario: seekers
caught_by: convergence
silent: [policy, delivery, durability]
