about: Of two writers with one clock the one that arrived first wins.
file: node/crdt/types.go
find: |-
  if c := bytes.Compare(m.op.ID[:], o.op.ID[:]); c != 0 {
  			return c
  		}
replace: |-
  if c := bytes.Compare(m.op.ID[:], o.op.ID[:]); c == 0 {
  			return c
  		}
  		return 0
scenario: crowd
set: {kernel: 5}
caught_by: convergence
silent: [policy, compute, delivery, durability]
