about: A node signs for a person who has spent her quota in a former life.
file: node/rights/quota.go
find: "return s.effect.accounts[x]"
replace: "return nil"
scenario: quotas
nodes: 30
caught_by: policy
silent: [agreement, no-framing]
