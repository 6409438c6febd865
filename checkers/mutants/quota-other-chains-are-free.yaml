about: No write is void by a quota, so that each new chain has one of its own.
file: node/rights/quota_account.go
find: "p.voidExcess(before, void)"
replace: "_ = void"
scenario: quotas
nodes: 30
opens_to: glutton
caught_by: policy
silent: [agreement, no-framing]
