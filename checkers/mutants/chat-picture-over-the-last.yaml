about: A new picture of the same length is written over the old one, equals it, and is not shown.
file: node/app/chat/view.go
find: |2-
  	b := make([]byte, 0, size)
replace: |2-
  	b := slices.Grow(cv.shown[:0], size+512) // the rendering before is not needed any more
scenario: checkers/mutants/scenarios/same-length-edit.yaml
caught_by: convergence
silent: [policy, durability]
