about: The view of invalidated writes leaves out the values that they wrote.
file: node/internal/api/recoveryapi/view.go
find: "Value: m.Value, "
replace: ""
scenario: renewals
caught_by: policy
silent: [no-framing, durability]
property: policy/losses-reported
