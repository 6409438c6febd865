about: Of two writes with equal clocks the one with the smaller id wins, in the node and in the specifications.
file: node/crdt/types.go
find: "bytes.Compare(m.op.ID[:], o.op.ID[:])"
replace: "bytes.Compare(o.op.ID[:], m.op.ID[:])"
also:
  - file: node/crdt/spec/spec.go
    find: "bytes.Compare(a.op.ID[:], b.op.ID[:])"
    replace: "bytes.Compare(b.op.ID[:], a.op.ID[:])"
scenario: checkers/mutants/scenarios/tied-writes.yaml
against: v0.1
not_against: "3"
caught_by: compatibility
property: compatibility/same-state
says: derive different values of "title" (register) of note
silent: [no-framing, agreement, delivery]
