about: A timekeeper attests only a time that is a day past.
file: node/rights/key_rotation.go
find: "until <= now"
replace: "until+86_400_000 <= now"
scenario: false-time
nodes: 30
caught_by: policy
silent: [convergence, agreement]
