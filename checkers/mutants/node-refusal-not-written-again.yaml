about: "That a user takes her consent back is written once, whatever the disk says to it."
file: node/internal/consent/consent.go
find: 'r.failed = r.failed || id == commitID'
replace: 'r.failed = r.failed && id == commitID'
scenario: dismissed
seeds: 12
set: {kernel: 2}
caught_by: compute
silent: [policy, convergence]
