about: Other authors' operations are written until the disk refuses them.
file: node/journal/budget.go
find: "x.isPromised() || room >= 0 && !b.noCopies {"
replace: "x.isPromised() || room >= 0 || b.known() {"
scenario: browser-quota
caught_by: durability
property: durability/no-eviction-churn
silent: [policy, convergence]
