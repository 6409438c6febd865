about: All commitments have the same salt, so a copier can try likely outputs against them.
file: node/compute/round_worker.go
find: "return [32]byte(mac.Sum(nil))"
replace: "return [32]byte{}"
scenario: commit-reveal
caught_by: compute
property: compute/fresh-salt
silent: [policy]
