about: "A connection without a greeting is kept as long as one that nobody needs."
file: node/overlay/pool.go
find: "l.since+greetWait"
replace: "l.since+abandoned"
scenario: siege
nodes: 60
caught_by: bounds
silent: [policy, compute]
