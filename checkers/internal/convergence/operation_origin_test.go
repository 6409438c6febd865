package convergence

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestTimestampOfAFrozenStep freezes the tab from 10 s to 15 s. Only a step that it interrupts may have an older timestamp.
func TestTimestampOfAFrozenStep(t *testing.T) {
	const begin, end = 10 * time.Second, 15 * time.Second
	for _, c := range []struct {
		name                string
		step, stamp, effect time.Duration
		fails               bool
	}{
		{"interrupted", begin - time.Millisecond, begin - time.Millisecond, end, false},
		{"interrupted, and stamped too early", begin - time.Millisecond, begin - 2*time.Second, end, true},
		{"after the freeze", end, begin, end, true},
	} {
		s := checktest.New(t, alone, func(tr *truth.Truth) {
			tr.Faults = []sim.Window{{Kind: "frozen-tab", Begin: begin, End: end}}
			tr.Reach = []truth.Cut{{Parts: func(_, _ sim.HostID) bool { return true }}}
		})
		o := &model.Operation{Host: 1, Honest: true}
		o.Header.Wall = c.stamp.Milliseconds()
		d := convergenceOf(s)
		d.checkTimestamp(&sim.Event{Key: sim.Key{At: c.step}, Host: 1, Now: step.Now{Wall: c.effect}}, o)
		if failed := firstViolation(d).Property == "convergence/accurate-timestamps"; failed != c.fails {
			t.Errorf("%s: failed is %t", c.name, failed)
		}
	}
}
