about: Inbound peers of other spaces take the last slots, although one space has too few links for durability.
file: node/overlay/overlay.go
find: |2-
   && len(o.links)+min(own, o.missingLinks()) < o.cfg.Degree
replace: |2-
   && len(o.links) < o.cfg.Degree
scenario: many-circles
set: {kernel: 2}
caught_by: durability
silent: [policy, compute]
seeds: 60
