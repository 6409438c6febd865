about: What two people deleted is back for everybody who saw both deletions, once one of the two turns out to have had no right to it.
file: node/graph/deletions.go
find: 'uint32(int(x.deletes) + sign)'
replace: 'uint32((int(x.deletes) + sign) * max(sign, 0))'
scenario: purge
caught_by: convergence
silent: [policy]
seeds: 8
