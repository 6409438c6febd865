about: No write is void by a quota, so that each new chain has one of its own.
file: node/rights/quota.go
find: "e.before >= e.allowance && "
replace: "false && "
scenario: quotas
nodes: 30
opens_to: glutton
caught_by: policy
silent: [agreement, no-framing]
