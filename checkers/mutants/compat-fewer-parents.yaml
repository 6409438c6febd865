about: An operation may name 2 other chains instead of 64, in the node and in the checkers.
file: node/op/operation.go
find: "MaxDeps      = 64"
replace: "MaxDeps      = 2"
also:
  - {file: checkers/internal/model/operation.go, find: "MaxDeps           = 64", replace: "MaxDeps           = 2"}
scenario: crash-storm
nodes: 12
against: v0.1
not_against: "3"
caught_by: compatibility
property: compatibility/same-admission
says: that this build refuses (malformed)
silent: [no-framing, agreement]
