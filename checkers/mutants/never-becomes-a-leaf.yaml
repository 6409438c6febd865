about: A host stays in the mesh although a queue stands on its slow link.
file: node/overlay/leaf.go
find: "o.watchQueue(out):"
replace: "o.watchQueue(out) && o.now < 0:"
scenario: scenarios/testdata/slow-links/burst-to-a-slow-downlink.yaml
caught_by: assertions
says: bytes sent
silent: [policy]
