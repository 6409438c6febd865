package resources

import "github.com/lifegraph-os/lgos-sim/checkers/internal/truth"

// precedesFragments reports whether a host runs the released build that cannot fragment. Its messages are checked, so that a run
// shows what its users meet. Those of a node that only speaks its protocol are not.
func precedesFragments(h *truth.Host, life uint32) bool {
	return truth.ReleaseIn(h, life).Has(truth.NoFragmentation)
}
