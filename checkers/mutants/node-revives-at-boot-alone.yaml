about: What takes effect again shows only once the tab was opened anew.
file: node/receive.go
find: "} else {\n\t\t\tg.Revive(x.Op"
replace: "} else if out == nil {\n\t\t\tg.Revive(x.Op"
scenario: backdaters
seeds: 4
caught_by: convergence
silent: [policy, compute, delivery]
