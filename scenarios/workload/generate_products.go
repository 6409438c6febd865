package workload

import (
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
)

// wantsTestedProducts decides whether a generated run's tasks are products under Freivalds' test.
func wantsTestedProducts(r *needs.Run) bool {
	return r.Version >= 7 && (r.Has(needs.TestedProducts) || r.OneIn("tested products", 6))
}

// generateTestedProducts chooses their sizes. Unless another kind has asked for the test, some may have other strategies, whose
// results a conviction then revisits.
func (t *Tasks) generateTestedProducts(r *needs.Run) {
	if r.Has(needs.TestedProducts) || r.OneIn("only tests", 2) {
		t.Verify = nil
	}
	t.Verify = append(t.Verify, freivalds)
	t.Kernels = []string{gpu.MatMulInt8}
	t.Size = needs.Pick(r, "size", 16, 400, 400, 20_000) // the last takes several chunks
	r.Require(needs.TestedProducts)
	r.Exclude(needs.Inference, needs.LongJobs, needs.Referees, needs.Inexact, needs.LargeQuorum)
}
