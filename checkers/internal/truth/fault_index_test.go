package truth

import (
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// The index must give the same answers as a scan of all faults.
func TestTimelineIsAScan(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		upTo := func(n int) time.Duration { return time.Duration(rapid.IntRange(0, n).Draw(t, "")) }
		truth := Index{&Truth{Net: NetFigures{DownMax: 1 + upTo(3)}}}
		for range upTo(8) {
			begin, h := upTo(40), sim.HostID(upTo(3))
			end := begin + upTo(5)
			truth.Faults = append(truth.Faults, sim.Window{Begin: begin, End: end})
			truth.Reach = append(truth.Reach, Cut{Begin: begin, End: end, Only: h, Parts: func(a, b sim.HostID) bool { return h == 0 || h == a || h == b }})
		}
		for from := range time.Duration(50) {
			to, due, quiet := from+from%3, max(from+truth.Spread(), truth.Settle()), from
			for _, c := range slices.Repeat(truth.Reach, len(truth.Reach)) {
				if c.Begin < due {
					due = max(due, c.End+truth.Settle())
				}
				if c.Begin <= to && c.Parts(1, 2) {
					quiet = max(quiet, min(c.End+truth.Net.DownMax, to))
				}
			}
			open := slices.ContainsFunc(truth.Faults, func(w sim.Window) bool { return w.Begin <= to && w.End >= from })
			if got, want := [3]any{truth.Due(from, 0), truth.UndisturbedSince(1, 2, from, to), truth.Disturbed(from, to)}, [3]any{due, quiet, open}; got != want {
				t.Fatalf("%v..%v under %v: %v, want %v", from, to, truth.Faults, got, want)
			}
		}
	})
}
