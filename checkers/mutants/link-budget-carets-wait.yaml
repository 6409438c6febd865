about: Carets are sent however long the queue is, so messages wait behind them.
file: node/module_network.go
find: "case isCaret && !l.Upload().HasRoomForCaret(n.now.Mono):"
replace: "case isCaret && l.Version == 0:"
scenario: scenarios/testdata/slow-links/carets-beside-messages.yaml
caught_by: assertions
says: delivery p100
silent: [policy, convergence]
