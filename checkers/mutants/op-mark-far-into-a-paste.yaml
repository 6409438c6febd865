about: Who pastes a long text and marks something in its second half never sees the mark.
file: node/op/schema2.go
find: |2-
  	if n >= 2*MaxBytes {
replace: |2-
  	if n >= MaxBytes {
scenario: clumsy
caught_by: convergence
silent: [policy, delivery, durability]
