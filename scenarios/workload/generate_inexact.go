package workload

import (
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// wantsInexactJobs decides whether a generated run's tasks are compared within a tolerance.
func wantsInexactJobs(r *needs.Run) bool {
	needsOtherJobs := r.Has(needs.Inference) || r.Has(needs.LongJobs) || r.Has(needs.Referees)
	if r.Version < 4 || needsOtherJobs {
		return false
	}
	return r.Has(needs.Inexact) || r.OneIn("inexact", 3)
}

// generateInexactJobs chooses small jobs for either comparator, and sees to it that their outputs differ.
func (t *Tasks) generateInexactJobs(r *needs.Run) {
	hasHostileWorker := r.Has(needs.Inexact)
	if hasHostileWorker && !r.OneIn("referees", 3) { // a quorum convicts nobody, so that worker gets jobs throughout
		t.Verify, t.Quorum = []string{"quorum"}, 2
		t.Tasks += 16
	}
	if hasHostileWorker && r.OneIn("lists of numbers", 2) { // honest devices compute these exactly
		t.Kernels, t.Size = []string{gpu.MatMul}, 4
		t.Compare, t.Tolerance = step.CompareTolerance, gpu.CosineTolerance
		return
	}
	t.Kernels = []string{gpu.CosineTopK}
	if !hasHostileWorker || r.OneIn("rounding", 2) {
		r.Require(needs.Fused)
	}
}
