about: An epoch adds nothing to the allowance.
file: node/rights/quota.go
find: "epoch = r.tick"
replace: "epoch = min(epoch, r.tick)"
scenario: quotas
nodes: 30
caught_by: policy
silent: [agreement, no-framing]
