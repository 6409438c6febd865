about: The quota never voids a write, so each new chain gets its own quota.
file: node/rights/quota_account.go
find: "p.voidExcess(before, void)"
replace: "_ = void"
scenario: quotas
nodes: 30
opens_to: glutton
caught_by: policy
silent: [agreement, no-framing]
