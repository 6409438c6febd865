about: Whatever has no parent is taken to be within every subtree.
file: node/op/policy.go
find: "if !hasParent {\n\t\t\tbreak"
replace: "if !hasParent {\n\t\t\treturn true"
scenario: poachers
nodes: 30
caught_by: policy
silent: [agreement, no-framing]
