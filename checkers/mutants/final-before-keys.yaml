about: A write is called final while the node cannot read the removal of its user from the room.
file: node/final_replies.go
find: "if !module.Sealed(s.log) || n.rights"
replace: "if !module.Sealed(s.log) || entry > 0 || n.rights"
scenario: scenarios/testdata/membership/removal-under-a-late-key.yaml
seeds: 1
caught_by: kept
property: kept/final-text-shown
silent: [policy, delivery]
