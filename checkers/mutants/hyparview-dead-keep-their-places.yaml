about: "A neighbour that does not answer is waited for as long as a link that nobody needs."
file: node/overlay/pool.go
find: "l.probed+answerWait"
replace: "l.probed+abandoned"
scenario: flapping
nodes: 60
caught_by: overlay
silent: [policy, compute]
