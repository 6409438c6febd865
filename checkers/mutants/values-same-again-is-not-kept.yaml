about: Who writes the present value of a register of several values again loses that write where it comes first.
file: node/crdt/multivalue.go
find: |2-
  import "github.com/lifegraph-os/lgos-sim/node/op"

  // Values is a multi-value register (Shapiro et al., "A comprehensive study of CRDTs", 2011, §3.2.2): a set whose
  // additions remove the values that their authors had seen. It has several values after concurrent writes.
  type Values struct{ Set }
replace: |2-
  import (
  	"bytes"

  	"github.com/lifegraph-os/lgos-sim/node/op"
  )

  // Values is a multi-value register (Shapiro et al., "A comprehensive study of CRDTs", 2011, §3.2.2): a set whose
  // additions remove the values that their authors had seen. It has several values after concurrent writes.
  type Values struct{ Set }

  // Apply takes a write. One that says again what the register holds changes nothing, and is not kept.
  func (v *Values) Apply(w Write) {
  	if now := v.Values(); len(now) == 1 && bytes.Equal(now[0], w.Mutation().Value) {
  		return
  	}
  	v.Set.Apply(w)
  }
scenario: drafting
caught_by: convergence
silent: [policy, delivery, durability]
