about: A node pushes to a neighbour whatever the connection has credit for, so the copies of all neighbours fill a slow downlink.
file: node/internal/flow/load.go
find: "max(p.window, least) - p.inFlight() - p.pushed.recent(now)"
replace: "max(maxWindow, least)"
scenario: scenarios/testdata/slow-links/burst-to-a-slow-downlink.yaml
caught_by: assertions
says: delivery p100
silent: [policy]
