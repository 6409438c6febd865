about: An agent is shown the titles of another space, which it may then write into its own.
file: node/module_other_spaces.go
find: len(h.n.journal.Logs()) > 1
replace: len(h.n.journal.Logs()) < 1
scenario: linked-spaces
caught_by: convergence
property: convergence/links-between-spaces
silent: [policy, delivery, durability]
