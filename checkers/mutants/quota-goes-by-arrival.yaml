about: A write that arrives late does not count against the writes that it precedes.
file: node/rights/quota_account.go
find: "return cmp.Or(cmp.Compare(e.op.Clock, w.Clock), e.op.ID.Compare(w.ID)) > 0"
replace: "return cmp.Less(1, 0)"
scenario: quotas
nodes: 30
caught_by: policy
silent: [no-framing]
