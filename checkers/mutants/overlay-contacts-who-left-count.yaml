about: A contact that has left a space still counts as a link for it, as long as another space keeps the link open.
file: node/overlay/overlay.go
find: |2-
  	l.Version, l.expectedSpaces = v, l.Shared
replace: |2-
  	l.Version = v
scenario: moved-on
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute]
