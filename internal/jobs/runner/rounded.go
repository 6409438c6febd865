package runner

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Doer computes jobs, like Runner.Do.
type Doer interface {
	Do(job *step.Run) (out []byte, work uint64, exact bool, err error)
}

// Rounded is an honest device that computes matmul.f32 with one of gpu.Roundings, whatever the task's comparator. A real node
// would give such a product to its CPU, so this shows what would happen if it did not.
type Rounded struct {
	Doer     // validates products, and computes the other jobs
	Rounding string
}

// Do computes a job. A plan need not record its output, which is the same in every run.
func (r Rounded) Do(job *step.Run) (out []byte, work uint64, exact bool, err error) {
	out, work, exact, err = r.Doer.Do(job)
	if err == nil && job.Kernel == gpu.MatMul {
		out, err = gpu.RoundedProduct(r.Rounding, slices.Concat(job.Input, job.Operand))
	}
	return out, work, exact, err
}
