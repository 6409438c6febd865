package reconcile

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// healing measures what follows the cut of a run that has no other fault: how long the overlay takes to cross it again, and from
// then on the time and the bytes of reconciliation until what was written on either side is on the other.
type healing struct {
	cut           truth.Cut
	period        time.Duration
	crossed, last time.Duration // when heads first went across, and when the last missing operation came
	missing       int           // operations, each at each host
	bytes, needed int           // since the cut ended, and of them those until a period after the last
}

func newHealing(t truth.Index) healing {
	if len(t.Cuts) != 1 || len(t.Faults) != 1 {
		return healing{cut: truth.Cut{End: truth.Forever}}
	}
	return healing{cut: t.Cuts[0], period: t.Node.GossipPeriod}
}

func (h *healing) heard(e *sim.Event) {
	if h.crossed == 0 && e.Key.At >= h.cut.End && h.cut.Parts(e.Host, e.Key.Src) {
		h.crossed = e.Key.At
	}
}

func (h *healing) applied(e *sim.Event, o *model.Operation) {
	if e.Key.At >= h.cut.End && o.Honest && o.At < h.cut.End && h.cut.Parts(e.Host, o.Host) {
		h.heard(e)
		h.missing++
		h.last, h.needed = e.Key.At, h.bytes
	}
}

func (h *healing) spent(at time.Duration, bytes int) {
	if at >= h.cut.End {
		if h.bytes += bytes; at < h.last+h.period {
			h.needed = h.bytes
		}
	}
}

// report adds the metrics, and gives them as the end of a sentence.
func (h *healing) report(t *report.Builder) string {
	if h.missing == 0 || h.crossed == 0 {
		return ""
	}
	cross, agree, each := h.crossed-h.cut.End, max(h.last-h.crossed, 0), float64(h.needed)/float64(h.missing)
	t.Metric("missing operations that came", float64(h.missing), "")
	t.Metric("heal to first crossing", cross.Seconds(), "s")
	t.Metric("first crossing to convergence", agree.Seconds(), "s")
	t.Metric("reconciliation per missing operation", each, "B")
	return fmt.Sprintf("; a link crossed the cut %v after it healed, and %v later %d missing operations had come, for %.1f B of reconciliation each",
		cross.Round(time.Millisecond), agree.Round(time.Millisecond), h.missing, each)
}
