about: A node signs writes for a user who spent the quota in an earlier boot.
file: node/rights/quota.go
find: "return s.effect.accounts[x]"
replace: "return nil"
scenario: quotas
nodes: 30
caught_by: policy
silent: [agreement, no-framing]
