package probed

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/earlier"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestHistoryEndsAtDifference checks that what runs after the first difference is not offered as its cause.
func TestHistoryEndsAtDifference(t *testing.T) {
	input := func(second time.Duration) *sim.Event {
		return &sim.Event{Kind: sim.OnTimer, Key: sim.Key{At: second * time.Second}, Index: -1, Host: 2, Input: &step.Timer{}}
	}
	h := newHistory(&earlier.Compared{Difference: &earlier.Difference{LastCommon: input(3).ID()}})
	for second, flags := range [][]byte{{0, 0}, {1, 0}, {0, 0}, {1, 0}, {1, 1}} {
		h.begin(input(time.Duration(second)))
		h.note(flags)
	}
	if len(h.uses) != 1 || h.uses[0].Block != 0 || h.uses[0].First.At != time.Second || h.uses[0].Last.At != 3*time.Second {
		t.Errorf("%+v", h.uses)
	}
}
