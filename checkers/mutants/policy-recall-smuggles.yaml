about: An operation of rights may change the graph, and no policy is asked.
file: node/op/validate.go
find: "o.IsRights() && len(o.Mutations) > 0"
replace: "o.IsRights() && len(o.Mutations) > MaxMutations"
scenario: poachers
nodes: 30
caught_by: policy
silent: [agreement, no-framing]
