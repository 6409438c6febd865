about: A write is admitted however much its chain has spent.
file: node/rights/admission.go
find: "o.spent >= s.allowance(past)"
replace: "false"
scenario: quotas
nodes: 30
caught_by: policy
silent: [agreement, no-framing]
