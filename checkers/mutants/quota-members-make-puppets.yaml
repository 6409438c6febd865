about: Members delegate their right to write under a quota.
file: node/rights/role.go
find: "granted == Member && s.charter.Quota != 0"
replace: "false"
scenario: quotas
nodes: 30
caught_by: policy
silent: [agreement, no-framing]
