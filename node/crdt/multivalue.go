package crdt

import "github.com/lifegraph-os/lgos-sim/node/op"

// Values is a multi-value register (Shapiro et al., "A comprehensive study of CRDTs", 2011, §3.2.2): a set whose
// additions remove the values that their authors had seen. It has several values after concurrent writes.
type Values struct{ Set }

func randomValues(v Value, draw func(int) int) op.Mutation {
	return op.Mutation{Code: op.Assign, Value: randomValue(draw), Dots: v.(*Values).Dots(nil)}
}
