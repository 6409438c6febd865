about: A revoke that is void still voids the writes that come after it.
file: node/rights/effect.go
find: "effective(removal{r, o.author}) == yes"
replace: "effective(removal{r, o.author}) != maybe"
scenario: backdaters
seeds: 4
caught_by: policy
silent: [compute, delivery]
