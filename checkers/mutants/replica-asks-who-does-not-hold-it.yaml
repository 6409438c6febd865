about: Operations of one space are sent to neighbours that replicate only other spaces.
file: node/replica/replica.go
find: |2-
  		if isUnasked && needsMore && l.Serves(p.space) && l.Roomy() {
replace: |2-
  		if isUnasked && needsMore && l.Version != 0 && l.Roomy() {
scenario: pairs
caught_by: delivery
silent: [policy, compute]
