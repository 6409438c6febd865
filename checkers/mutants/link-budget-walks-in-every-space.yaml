about: The periodic walks of all spaces go on, however long the queue is.
file: node/membership.go
find: "if len(l.Shared) <= 1 || !isPeriodicWalk(f) {"
replace: "if len(l.Shared) >= 0 {"
scenario: scenarios/testdata/slow-links/idle-spaces.yaml
caught_by: assertions
says: delivery p100
silent: [policy]
