about: A digest counts without a comparison with its causal past.
file: node/internal/apps/hub/digests.go
find: "bytes.Equal(d.claim, s.Encode(d.totals)), 0"
replace: "bytes.Equal(d.claim, d.claim), 0"
scenario: hub-day
caught_by: convergence
property: convergence/hub-digests-disjoint
silent: [policy, delivery, durability]
