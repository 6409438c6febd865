about: Each idle space polls in every period, however many share the connection.
file: node/gossip/reconcile_quiet.go
find: "case len(spaces) == 1 || s.hasNewsFor(p):"
replace: "case len(spaces) >= 1:"
scenario: scenarios/testdata/slow-links/idle-spaces.yaml
caught_by: assertions
says: delivery p100
silent: [policy]
