about: Carets are sent however long the queue is, so messages wait behind them.
file: node/internal/flow/classes.go
find: "always(promptProbes)"
replace: "always(0)"
scenario: scenarios/testdata/slow-links/carets-beside-messages.yaml
caught_by: assertions
says: delivery p100
silent: [policy, convergence]
