about: Writes that are still being committed do not count against the quota.
file: node/rights/quota.go
find: "pendingBytes += b.cost(o, b.stillV1())"
replace: "pendingBytes += 0 * b.cost(o, b.stillV1())"
scenario: checkers/mutants/scenarios/quota-within-one-commit.yaml
seeds: 1
caught_by: convergence
property: convergence/no-write-on-denial
silent: [no-framing]
