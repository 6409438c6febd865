about: A device key that a full disk refused is signed with, and forgotten.
file: node/authoring.go
find: |2-
  		n.keyUnsaved = n.keyUnsaved || in.ID == keyCommit
replace: |2-
  		n.keyUnsaved = n.keyUnsaved && in.ID == keyCommit
scenario: full-disk
caught_by: policy
silent: [compute, convergence]
