about: A key can become the device of a user who has offered it no link.
file: node/rights/devices.go
find: "return set.has(k) && s.rightsOps[k].toDevice && s.rightsOps[k].author == user"
replace: "return set.has(k) && s.rightsOps[k].toDevice"
scenario: scenarios/testdata/membership/linked-device.yaml
caught_by: policy
silent: [delivery]
