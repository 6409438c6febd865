about: A scoped grant expires by the fastest timekeeper's clock instead of the median.
file: node/rights/delegation.go
find: "len(ticks) > len(s.charter.Timekeepers)/2"
replace: "len(ticks) > 0"
scenario: false-time
nodes: 30
opens_to: soothsayer
caught_by: policy
silent: [agreement, no-framing]
