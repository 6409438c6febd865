about: Writes that are still being committed do not count against the quota.
file: node/rights/quota.go
find: "pendingBytes += b.cost(o)"
replace: "pendingBytes += 0 * b.cost(o)"
scenario: checkers/mutants/scenarios/quota-within-one-commit.yaml
seeds: 1
caught_by: convergence
property: convergence/no-write-on-denial
silent: [no-framing]
