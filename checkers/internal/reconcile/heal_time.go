package reconcile

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// healMeter measures the recovery from a partition in a run with no other fault: how long the overlay takes to cross
// the healed partition, and then the time and the reconciliation traffic until each side has the other's operations.
type healMeter struct {
	cut     truth.Cut
	period  time.Duration
	crossed time.Duration // when heads or an operation first crossed
	last    time.Duration // when the last missing operation arrived
	missing int           // deliveries of missing operations
	bytes   int           // of reconciliation since the partition ended
	needed  int           // those sent until one period after the last delivery
}

func newHealMeter(t truth.Index) healMeter {
	if len(t.Cuts) != 1 || len(t.Faults) != 1 {
		return healMeter{cut: truth.Cut{End: truth.Forever}}
	}
	return healMeter{cut: t.Cuts[0], period: t.Node.GossipPeriod}
}

// onContact records the first event that comes from the other side after the partition.
func (h *healMeter) onContact(e *sim.Event) {
	if h.crossed == 0 && e.Key.At >= h.cut.End && h.cut.Parts(e.Host, e.Key.Src) {
		h.crossed = e.Key.At
	}
}

func (h *healMeter) onApplied(e *sim.Event, o *model.Operation) {
	if e.Key.At >= h.cut.End && o.Honest && o.At < h.cut.End && h.cut.Parts(e.Host, o.Host) {
		h.onContact(e)
		h.missing++
		h.last, h.needed = e.Key.At, h.bytes
	}
}

func (h *healMeter) onSent(at time.Duration, bytes int) {
	if at >= h.cut.End {
		if h.bytes += bytes; at < h.last+h.period {
			h.needed = h.bytes
		}
	}
}

// report adds the metrics, and returns them as a clause for the verdict's sentence.
func (h *healMeter) report(b *report.Builder) string {
	if h.missing == 0 || h.crossed == 0 {
		return ""
	}
	cross, converge, each := h.crossed-h.cut.End, max(h.last-h.crossed, 0), float64(h.needed)/float64(h.missing)
	b.Metric("missing operations that came", float64(h.missing), "")
	b.Metric("heal to first crossing", cross.Seconds(), "s")
	b.Metric("first crossing to convergence", converge.Seconds(), "s")
	b.Metric("reconciliation per missing operation", each, "B")
	return fmt.Sprintf("; a link crossed the partition %v after it healed, and %v later %d missing operations had "+
		"arrived, at %.1f B of reconciliation each",
		cross.Round(time.Millisecond), converge.Round(time.Millisecond), h.missing, each)
}
