package checkers_test

import (
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestAnHonestDayPasses(t *testing.T) {
	for name, v := range checktest.New(t, checkers.All, nil).HonestRun().Finish() {
		if name == "evidence" && v.Outcome == sim.Vacuous {
			continue // nobody forks on such a day
		}
		if v.Outcome != sim.Pass || v.Checked == 0 || v.Why == "" {
			t.Errorf("%s: %v, %d checked: %s", name, v.Outcome, v.Checked, v.Why)
		}
		t.Logf("%s: %s %v", name, v.Why, v.Metrics)
	}
}

func TestNothingIsVacuous(t *testing.T) {
	for _, c := range checkers.All(&truth.Truth{}) {
		v := c.Verdict(sim.End{View: &checktest.Fixture{T: t}})
		if v.Outcome != sim.Vacuous || !strings.HasPrefix(v.Why, "nothing to check") {
			t.Errorf("%s of an empty run: %v: %s", c.Name(), v.Outcome, v.Why)
		}
	}
}

// TestALostWithdrawalMayComeBack checks the excuse for a damaged disk. The disk loses a withdrawal of consent, the user
// consents again, and then peers bring back the withdrawal, which is ordered later.
func TestALostWithdrawalMayComeBack(t *testing.T) {
	for _, damaged := range []bool{false, true} {
		s := checktest.New(t, checkers.All, nil)
		s.Say(4, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
		if damaged {
			s.Truth.Faults = []sim.Window{{Kind: "bad-disk"}}
			s.Truth.Reach = []truth.Cut{{Parts: func(a, _ sim.HostID) bool { return a == 4 }}}
		}
		s.Note(4, step.Note{Kind: step.NoteConsent, N: 0})
		s.Now += 2 * time.Second
		want := map[bool]sim.Outcome{false: sim.Fail, true: sim.Vacuous}[damaged]
		if v := s.Finish()["compute"]; v.Outcome != want {
			t.Errorf("damaged %v: %v: %s", damaged, v.Outcome, v.Why)
		}
	}
}

func TestACutRunIsUnknown(t *testing.T) {
	s := checktest.New(t, checkers.All, nil)
	s.Channel(1)
	s.Skip = func(h sim.HostID, _ *optest.Op) bool { return h == 2 }
	s.Message(3, "cut off")
	for _, c := range s.Checkers {
		if v := c.Verdict(sim.End{At: s.Now, View: s, Cut: "over --max-events"}); v.Outcome != sim.Unknown || v.Why != "over --max-events" {
			t.Errorf("%s of a cut run: %v: %s", c.Name(), v.Outcome, v.Why)
		}
	}
}

func TestBoundsFollowTheFigures(t *testing.T) {
	s := checktest.New(t, checkers.All, nil)
	was := s.Truth.Settle()
	s.Truth.Node.GossipPeriod *= 3
	if s.Truth.Settle() <= was {
		t.Error("a longer gossip period does not lengthen the settle time")
	}
	groundTruth := *checktest.New(t, checkers.All, nil).Truth
	if one, two := groundTruth.Promise(1), groundTruth.Promise(2); one != 242*time.Millisecond || two != 2*one+groundTruth.Node.Retry {
		t.Errorf("a promise of one try takes %v, of two %v", one, two)
	}
	if groundTruth.Node.Repair = time.Second; groundTruth.Promise(1) != 1444*time.Millisecond {
		t.Errorf("a promise that waits for causes takes %v", groundTruth.Promise(1))
	}
	settle, spread := groundTruth.Settle(), groundTruth.Spread()
	end := 9 * time.Second
	groundTruth.Faults = []sim.Window{{Begin: 5 * time.Second, End: end}, {Begin: end + settle/2, End: end + settle/2}}
	for _, c := range []struct{ saved, booted, due time.Duration }{
		{0, 0, end + settle + settle/2},                  // the first fault began before it was due, the second before it had settled
		{end + 2*settle, 0, end + 2*settle + spread},     // nothing disturbs it
		{end + 2*settle, end + 2*settle, end + 3*settle}, // the receiver has just booted
	} {
		if got := groundTruth.Due(c.saved, c.booted); got != c.due {
			t.Errorf("saved at %v, booted at %v: due at %v, want %v", c.saved, c.booted, got, c.due)
		}
	}
	for _, c := range []struct {
		loss float64
		n    int
		want int
	}{{0, 10, 0}, {0.01, 1, 3}, {0.01, 15, 5}, {0.5, 1, 19}} {
		if got := truth.MaxResends((&truth.NetFigures{Loss: c.loss}), c.n); got != c.want {
			t.Errorf("a chain of %d crossings at loss %v suffers %d resends, want %d", c.n, c.loss, got, c.want)
		}
	}
}
