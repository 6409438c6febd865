about: Who looks at a map is shown another one.
file: node/structurerequest.go
find: "g.Map(e, f.Prop)"
replace: "g.Map(e, f.Key)"
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
