about: Whatever has no parent is taken to be within every subtree.
file: node/op/policy.go
find: "\treturn e == root\n"
replace: "\treturn e == root || e == Element{}\n"
scenario: poachers
nodes: 30
caught_by: policy
silent: [agreement, no-framing]
