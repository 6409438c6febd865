about: What a full disk refused of the user's own is issued again at once, behind commits that are about to fail and abort it.
file: node/journal/disk.go
find: in.Err == 0 || len(j.disk.inFlight) == 0
replace: in.Err == 0 || len(j.disk.inFlight) >= 0
scenario: full-disk
nodes: 60
seeds: 20
set: {kernel: 2}
caught_by: durability
silent: [policy, convergence]
