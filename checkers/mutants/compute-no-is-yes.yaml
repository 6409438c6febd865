about: Withdrawn consent is treated as given.
file: node/compute/worker.go
find: |-
  p.consent, p.limit = a.Consent && !p.withdrawn, a.MaxWork
replace: |-
  p.consent, p.limit = a.Consent || p.withdrawn, a.MaxWork
scenario: lending
caught_by: compute
silent: [policy, convergence, delivery, durability]
