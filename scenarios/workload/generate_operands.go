package workload

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
)

// sometimesLarge gives some generated runs large tasks, if nothing has asked for other jobs.
func (t *Tasks) sometimesLarge(r *needs.Run) {
	isFree := t.Steps == 0 && !slices.ContainsFunc(t.Kernels, func(kernel string) bool { return kernel != gpu.MatMulInt8 })
	if r.Version >= 7 && isFree && !r.Has(needs.OldRelease) && r.OneIn("large tasks", 2) {
		t.GenerateLarge(r)
	}
}

// GenerateLarge turns a generated workload into one whose tasks have operands or long sides. Its workers may have room for only some
// of the operands. It keeps a choice of kernels that are products.
func (t *Tasks) GenerateLarge(r *needs.Run) {
	r.Exclude(needs.Inference, needs.LongJobs, needs.Inexact)
	t.Size, t.Steps = 0, 0
	t.Operands, t.Remove, t.OperandBytes = 0, 0, nil
	t.Verify = slices.DeleteFunc(t.Verify, func(verify string) bool { return verify == "bisection" })
	if !slices.Equal(t.Kernels, []string{gpu.MatMulInt8}) {
		t.Kernels = []string{needs.Pick(r, "large kernel", gpu.MatMul, gpu.MatMulInt8, gpu.CosineTopK)}
	}
	long := needs.Pick(r, "long side", 16, 700, 1100, 4000) // an operand has from a part of a chunk to 32 chunks
	shape := gpu.Shape{3, 32, uint32(long)}
	if t.Kernels[0] == gpu.CosineTopK {
		shape = gpu.Shape{uint32(long), 32, 4}
	}
	t.Shape = fmt.Sprint(shape)
	if long > 1024 && r.OneIn("no operand", 5) {
		return
	}
	t.Deadline = max(t.Deadline, 10*time.Second) // the first job at each worker takes several more round trips
	t.Operands = needs.Pick(r, "operands", 1, 1, 2, 5)
	t.Remove = r.Maybe("remove", 4, 30, 80)
	if t.Operands > 1 && !r.Has(needs.WillingWorkers) && r.OneIn("little room", 2) {
		_, size, _ := shape.Sizes(t.Kernels[0])
		t.OperandBytes = new(uint64(max(size, 16<<10) * r.Int("operands kept", 1, t.Operands-1)))
	}
}
