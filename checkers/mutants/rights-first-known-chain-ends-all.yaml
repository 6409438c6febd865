about: The review of a revoked author's writes stops at the first chain that the revoker knew in full, so the other chains stay in effect.
file: node/rights/effect.go
find: "\t\tfor _, i := range slices.Backward(line) {"
replace: "\t\tif len(line) > 0 && unaffected(line[len(line)-1]) {\n\t\t\tbreak // so is all that comes before it\n\t\t}\n\t\tfor _, i := range slices.Backward(line) {"
scenario: comebacks
nodes: 60
caught_by: policy
silent: [compute, durability]
