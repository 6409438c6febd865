about: A query for the first of them that does not say how many is answered, by nothing.
file: node/graph/query_parse.go
find: q.first == 0
replace: q.first < 0
scenario: seekers
caught_by: convergence
silent: [policy, delivery, durability]
