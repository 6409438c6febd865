about: "An own operation of a former life that waited for what it follows is never asked about."
file: node/receive.go
find: n.resumeReceipts(n.journal.Regained(log, admitted, n.out))
replace: n.journal.Regained(log, admitted, n.out)
scenario: full-disk
caught_by: durability
silent: [policy, convergence]
