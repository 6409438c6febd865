about: A worker never runs a public task of a sealed space that arrived before its user signed in.
file: node/sealed_compute.go
find: "\tn.unreadByCompute[l] = slices.DeleteFunc(n.unreadByCompute[l], func(i uint32) bool {\n\t\treturn "
replace: "\tn.unreadByCompute[l] = slices.DeleteFunc(n.unreadByCompute[l], func(i uint32) bool {\n\t\treturn i > 0 || "
scenario: checkers/mutants/scenarios/sealed-task-users.yaml
caught_by: steps
says: no-quorum
silent: [policy, agreement, durability]
