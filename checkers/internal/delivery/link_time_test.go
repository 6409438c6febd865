package delivery_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestDeadlineAllowsForFirstCopies delivers an operation of host 3 to host 1 after its plain deadline. Host 3 writes 40 kB too,
// which take 5 s on the one slow direction of a link.
func TestDeadlineAllowsForFirstCopies(t *testing.T) {
	const within, beyond = 4500 * time.Millisecond, 5500 * time.Millisecond
	for _, c := range []struct {
		name              string
		slowUp, slowDown  sim.HostID
		lossy             []sim.HostID
		isEarlier, repeat bool // the 40 kB came before the operation; they come again
		late              time.Duration
		fails             bool
	}{
		{name: "within the receiver's allowance", slowDown: 1, late: within},
		{name: "beyond it", slowDown: 1, late: beyond, fails: true},
		{name: "within the author's allowance", slowUp: 3, late: within},
		{name: "beyond it, with copies to five hosts", slowUp: 3, late: beyond, fails: true},
		{name: "a repeat", slowDown: 1, repeat: true, late: beyond, fails: true},
		{name: "an earlier copy", slowDown: 1, isEarlier: true, late: within, fails: true},
		{name: "the other directions", slowUp: 1, slowDown: 3, late: within, fails: true},
		{name: "other hosts", slowUp: 2, slowDown: 4, late: within, fails: true},
		{name: "loss limits the receiver", lossy: []sim.HostID{1}, late: within},
		{name: "loss limits the author", lossy: []sim.HostID{3}, late: within},
		{name: "loss limits both, and counts once", lossy: []sim.HostID{1, 3}, slowDown: 1, late: beyond, fails: true},
		{name: "loss limits others", lossy: []sim.HostID{2, 4}, late: within, fails: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := checktest.New(t, checkers.All, func(tr *truth.Truth) {
				tr.Net.Rates = func(h sim.HostID) (up, down float64) {
					return map[sim.HostID]float64{c.slowUp: 64_000}[h], map[sim.HostID]float64{c.slowDown: 64_000}[h]
				}
				tr.Net.RateUnderLoss = func(h, peer sim.HostID) float64 {
					switch {
					case !slices.Contains(c.lossy, h):
						return truth.SlowRate
					case peer == 5 || peer == 6:
						return 32_000
					}
					return 0
				}
			})
			s.Now = time.Minute
			var large *optest.Op
			text := strings.Repeat("x", 40_000)
			if c.isEarlier {
				large = s.Message(3, text)
			}
			due := s.Truth.Due(s.Now, 0)
			op := withhold(s)
			s.Skip = nil
			if !c.isEarlier {
				large = s.Message(3, text)
			}
			if c.repeat {
				s.Packet(1, 2, 1, checktest.FrameWriter{Version: 2}.Push(s.Space, 0, large))
				s.Apply(1, large)
			}
			s.Now = due + c.late
			s.Apply(1, op)
			isLate := func(v sim.Violation) bool { return v.Property == "delivery/timely-delivery" && v.Ops[0] == op.ID }
			if got := slices.ContainsFunc(s.Finish()["delivery"].Violations, isLate); got != c.fails {
				t.Errorf("%v after the plain deadline: late %v, want %v", c.late, got, c.fails)
			}
		})
	}
}

// TestDeadlineAllowsForLargeOperationsAtTheAuthor delivers an operation of host 3 to host 1 after its plain deadline. Host 3
// receives 40 kB meanwhile, which take 5 s on its downlink.
func TestDeadlineAllowsForLargeOperationsAtTheAuthor(t *testing.T) {
	const within, beyond = 4500 * time.Millisecond, 5500 * time.Millisecond
	for _, c := range []struct {
		name       string
		queuesAcks bool
		operations int
		late       time.Duration
		fails      bool
	}{
		{name: "within the allowance", queuesAcks: true, operations: 1, late: within},
		{name: "beyond it", queuesAcks: true, operations: 1, late: beyond, fails: true},
		{name: "small operations", queuesAcks: true, operations: 4, late: within, fails: true},
		{name: "acknowledgements that never wait", operations: 1, late: within, fails: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := checktest.New(t, checkers.All, func(tr *truth.Truth) {
				tr.Net.QueuesAcks = c.queuesAcks
				tr.Net.Rates = func(h sim.HostID) (up, down float64) { return 0, map[sim.HostID]float64{3: 64_000}[h] }
			})
			s.Now = time.Minute
			due := s.Truth.Due(s.Now, 0)
			op := withhold(s)
			s.Skip = nil
			for range c.operations {
				s.Message(2, strings.Repeat("x", 40_000/c.operations))
			}
			s.Now = due + c.late
			s.Apply(1, op)
			isLate := func(v sim.Violation) bool { return v.Property == "delivery/timely-delivery" && v.Ops[0] == op.ID }
			if got := slices.ContainsFunc(s.Finish()["delivery"].Violations, isLate); got != c.fails {
				t.Errorf("%v after the plain deadline: late %v, want %v", c.late, got, c.fails)
			}
		})
	}
}
