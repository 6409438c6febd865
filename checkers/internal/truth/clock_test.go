package truth

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestClockPausesForItsHostAndNeed opens a fault on host 1 from 2 s to 5 s, and allows 2 s from 1 s.
func TestClockPausesForItsHostAndNeed(t *testing.T) {
	const s = time.Second
	for kind, byNeed := range map[string][3]time.Duration{
		"frozen-tab": {7 * s, 7 * s, 7 * s},
		"power-loss": {6 * s, 6 * s, 6 * s},
		"hidden-tab": {3 * s, 6 * s, 6 * s},
		"full-disk":  {3 * s, 3 * s, 6 * s},
		"lossy":      {3 * s, 3 * s, 3 * s},

		"sleep":         {7 * s, 7 * s, 7 * s},
		"restored-disk": {6 * s, 6 * s, 6 * s},
		"stalled-disk":  {3 * s, 3 * s, 6 * s},
	} {
		x := Index{&Truth{
			Faults: []sim.Window{{Kind: kind, Begin: 2 * s, End: 5 * s}},
			Reach:  []Cut{{Parts: func(a, _ sim.HostID) bool { return a == 1 }}},
		}}
		for need, want := range byNeed {
			if got := x.Clock(1, []Need{CPU, Timers, Storage}[need]).Deadline(s, 2*s); got != want {
				t.Errorf("%s, need %d: want %v, got %v", kind, need, want, got)
			}
		}
		if x.Clock(2, Storage).Paused(0, 10*s) {
			t.Errorf("%s paused another host", kind)
		}
	}
}

func TestClockDeadlines(t *testing.T) {
	clock := Clock{}.Without(Pause{50, 60}, Pause{15, 30}).Without(Pause{10, 20}, Pause{40, 35})
	for _, c := range []struct{ from, allowed, deadline, uninterrupted time.Duration }{
		{0, 9, 9, 9},
		{0, 15, 35, 45},
		{0, 35, 65, 95},
		{25, 5, 35, 35},
		{60, 5, 65, 65},
	} {
		deadline, uninterrupted := clock.Deadline(c.from, c.allowed), clock.Uninterrupted(c.from, c.allowed)
		if got := clock.Elapsed(c.from, deadline); got != c.allowed {
			t.Errorf("%+v: %v elapsed until the deadline", c, got)
		}
		if deadline != c.deadline || uninterrupted != c.uninterrupted {
			t.Errorf("%+v: got %v and %v", c, deadline, uninterrupted)
		}
	}
}
