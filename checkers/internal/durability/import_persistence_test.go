package durability

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestImportFlushAllowsForUntrackedOperations imports one tracked operation and 999 others, and writes them at the deadline and after it.
func TestImportFlushAllowsForUntrackedOperations(t *testing.T) {
	for _, late := range []time.Duration{0, 1} {
		groundTruth := fixtureTruth(t)
		n := &groundTruth.Node
		n.OperationCPU = time.Millisecond
		s := newOneWrite(groundTruth)
		e := &sim.Event{Key: sim.Key{At: time.Second, Src: 2}, Host: 2}
		s.hosts[2].unflushed.step = e.Key
		s.onApplied(e, s.request.Op)
		for range 999 {
			s.onApplied(e, decode.Key{9})
		}
		s.checkImportFlush(2, e.Key.At+n.BatchFlush+n.StepCPU+time.Second+late, "")
		if _, failed := violation(s.Checker, "durability/import-flush"); failed != (late > 0) {
			t.Errorf("%v late: failed is %v", late, failed)
		}
	}
}
