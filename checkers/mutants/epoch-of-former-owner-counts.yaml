about: A former owner's old tab begins an epoch, and so ends grants.
file: node/rights/former_owners.go
find: "return s.rightsOps[k].kind == kindEpoch &&"
replace: "return false &&"
scenario: scenarios/testdata/recovery/former-owner-ends-grants.yaml
caught_by: policy
property: policy/roles
silent: [no-framing, overlay]
