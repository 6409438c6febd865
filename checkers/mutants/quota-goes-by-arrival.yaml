about: A write that comes late does not count against those that it precedes.
file: node/rights/quota_account.go
find: "return cmp.Or(cmp.Compare(e.op.Clock, w.Clock), e.op.ID.Compare(w.ID)) > 0"
replace: "return cmp.Less(1, 0)"
scenario: quotas
nodes: 30
caught_by: policy
silent: [no-framing]
