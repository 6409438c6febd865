about: When an equivocator forks one chain at two places, nodes that learn of the later fork first never void from the earlier one, and diverge.
file: node/rights/effect.go
find: "if !duplicate {"
replace: "if !duplicate || c.fork != 0 {"
scenario: turncoats
seeds: 6
caught_by: policy
silent: [delivery, durability]
