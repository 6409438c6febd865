about: A write that comes late does not count against those that it precedes.
file: node/rights/quota.go
find: "e.before += size"
replace: "_ = size"
scenario: quotas
nodes: 30
caught_by: policy
silent: [no-framing]
