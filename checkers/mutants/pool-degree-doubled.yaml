about: "A tab keeps twice as many links beside its views as it may."
file: node/membership.go
find: "min(overlay.SideLinks+"
replace: "min(2*overlay.SideLinks+"
scenario: siege
nodes: 60
caught_by: bounds
silent: [policy, compute]
