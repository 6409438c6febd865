about: A value over the limit takes effect in a map, where older kernels and others let its operation do nothing.
file: node/op/schema2.go
find: |2-
  		if r.failure == "" {
  			return
replace: |2-
  		if r.failure == "" || r.failure == "value too long" {
  			return
scenario: misfits
caught_by: convergence
silent: [policy, compute, delivery, durability]
