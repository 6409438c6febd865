about: A member cannot leave.
file: node/rights/succession.go
find: "return o.keeps == None"
replace: "return o.keeps == None && s.roleAt(o.author, past) == Admin"
scenario: scenarios/testdata/membership/member-leaves.yaml
caught_by: policy
silent: [delivery]
