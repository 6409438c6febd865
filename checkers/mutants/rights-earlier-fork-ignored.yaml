about: When an equivocator forks one chain at two places, nodes that learn of the later fork first never void from the earlier one, and diverge.
file: node/rights/effect.go
find: "if c.fork != 0 && o.seq >= c.fork {\n\t\treturn\n"
replace: "if c.fork != 0 {\n\t\treturn\n"
scenario: turncoats
seeds: 6
caught_by: policy
silent: [delivery, durability]
