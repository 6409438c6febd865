about: Concurrent resignations all take effect, and the space has no owner.
file: node/rights/succession.go
find: "valid := r.appoints() && s.titles(r.author, v) != nil || r.departs() && s.hasOtherOwner(r.author, v)"
replace: "valid := r.appoints() && s.titles(r.author, v) != nil || r.departs()"
scenario: scenarios/testdata/membership/last-owner.yaml
caught_by: policy
silent: [delivery]
