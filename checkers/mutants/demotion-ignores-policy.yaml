about: A user who is demoted to a policy may still write what that policy forbids.
file: node/rights/continuity.go
find: "if r.keeps < c.role || !c.permits(r) {"
replace: "if r.keeps < c.role {"
scenario: checkers/mutants/scenarios/writes-after-demotion.yaml
caught_by: policy
property: policy/authorized-admission
silent: [no-framing, durability]
