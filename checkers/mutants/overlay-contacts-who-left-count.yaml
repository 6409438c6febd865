about: Contacts who have left a space count as links for it, for as long as another space keeps them.
file: node/overlay/overlay.go
find: |2-
  	l.Version, l.expectedSpaces = v, l.Shared
replace: |2-
  	l.Version = v
scenario: moved-on
set: {kernel: 2}
caught_by: convergence
silent: [policy, compute]
