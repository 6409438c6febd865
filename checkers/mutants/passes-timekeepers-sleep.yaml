about: A timekeeper attests a time only a day late.
file: node/rights/key_rotation.go
find: "until <= now"
replace: "until+86_400_000 <= now"
scenario: false-time
nodes: 30
caught_by: policy
silent: [convergence, agreement]
