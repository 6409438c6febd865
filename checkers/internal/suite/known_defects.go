package suite

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/authz"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// explainDivergence has a checker count what follows from the other rules of a released build as its known defect. Agreement
// must return with the last update.
func explainDivergence(c sim.Checker, h *model.History) {
	switch c := c.(type) {
	case *authz.Agreement:
		c.ExplainBy(h.DivergesAt)
	case explainable:
		c.ExplainBy(h.DivergedBy)
	}
}

// explainable is a checker with a report.Builder.
type explainable interface {
	ExplainBy(func(time.Duration) *truth.KnownGap)
}
