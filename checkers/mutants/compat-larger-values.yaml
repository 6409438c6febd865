about: Values may have 8 KiB instead of 4, in the node, the specifications, the checkers and the workload that tests the limit.
file: node/op/operation.go
find: "MaxValue     = 4 << 10"
replace: "MaxValue     = 8 << 10"
also:
  - {file: node/crdt/spec/decode_schema2.go, find: "maxValue     = 4 << 10", replace: "maxValue     = 8 << 10"}
  - {file: checkers/internal/model/mutation_validity.go, find: "MaxValueBytes = 4 << 10", replace: "MaxValueBytes = 8 << 10"}
  - {file: scenarios/workload/negative_requests.go, find: "maxValueBytes      = 4096", replace: "maxValueBytes      = 8192"}
scenario: clumsy
nodes: 14
against: v0.1
not_against: "3"
caught_by: compatibility
property: compatibility/same-admission
says: this build admits graph.edit operations that v0.1 refuses (malformed)
silent: [no-framing, agreement]
