package resources

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// checkDeclaredTiming checks the timing parameters that the node release declares against fixed ceilings. The other
// checkers derive their deadlines from these parameters, so without ceilings a release could excuse any delay by
// declaring it. Each ceiling is about the longest that a user would sit through. Parameters that a scenario can set are
// exempt, since their values are its author's choice.
func (b *Bounds) checkDeclaredTiming(at time.Duration) {
	t, p := b.truth, b.props.declaredTiming
	for _, x := range []struct {
		name           string
		value, ceiling time.Duration
	}{
		{"handshake timeout", t.Node.Greet, time.Minute},
		{"delay before a lost link is replaced", t.Node.Relink, 2 * time.Second},
		{"first dial back-off", t.Node.BackoffMin, 2 * time.Second},
		{"longest dial back-off", t.Node.BackoffMax, 30 * time.Second},
		{"probe timeout", t.Views.Answer, 30 * time.Second},
		{"interval of signaling renewals", t.Signals.Renewal, time.Minute},
		{"signaling lease", t.Signals.Lease, 10 * time.Minute},
		{"longest signaling back-off", t.Signals.RedialMax, 30 * time.Second},
		{"flush delay", t.Node.BatchFlush, time.Second},
		{"catch-up timeout", t.Node.CatchUp, 15 * time.Second},
		{"retry delay for receipts", t.Node.Retry, 10 * time.Second},
		{"timeout of a quorum round", t.Node.Round, 30 * time.Second},
		{"longest timeout for a peer's silence", t.Node.LongestSilence, 15 * time.Second},
		{"longest wait for one request", t.Node.LongestWait, time.Minute},
		{"hedging delay", t.Node.Hedge, 5 * time.Second},
		{"CPU time of a boot for each operation", t.Node.Boot.Verify + t.Node.Boot.Replay, 200 * time.Microsecond},
		{"task timeout", t.Node.Patience, 30 * time.Second},
		{"wait before a task is given up", time.Duration(t.Node.Tries) * t.Node.Patience, 2 * time.Minute},
		{"delay before missing parents are requested", t.Node.Repair - min(t.Node.Repair, t.Broadcast.Timeout), 2 * time.Second},
	} {
		if p.Check(); x.value > x.ceiling {
			p.Fail(report.At(at).Want("at most %v", x.ceiling).Got("%v", x.value), "the %s that the node release declares is too long", x.name)
		}
	}
}
