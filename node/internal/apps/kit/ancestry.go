package kit

import "github.com/lifegraph-os/lgos-sim/node/op"

// InPastOf reports whether an operation is in the causal past of another that the replica has. That never changes, so a
// memo does not depend on it. Consecutive calls with the same later operation share one pass over the log.
func (s *Space) InPastOf(earlier, later op.ID) bool {
	a, known := s.log.Number(earlier)
	b, alsoKnown := s.log.Number(later)
	return known && alsoKnown && a < b && s.log.Before(a, b)
}
