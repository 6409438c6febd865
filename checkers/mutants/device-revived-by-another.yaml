about: A removed device gets rights by another user's delegation, and writes in its user's name again.
file: node/rights/devices.go
find: "return l.binds(x) && (p.kind != kindDelegate || p.author != l.user)"
replace: "return l.binds(x) && p.kind != kindDelegate"
scenario: scenarios/testdata/membership/linked-device.yaml
caught_by: policy
silent: [delivery]
