about: A void revoke still voids the writes that arrive after it.
file: node/rights/effect.go
find: "effective(removal{r, o.author}) == yes"
replace: "effective(removal{r, o.author}) != maybe"
scenario: backdaters
seeds: 4
caught_by: policy
silent: [compute, delivery]
