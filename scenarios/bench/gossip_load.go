package bench

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
)

// The metrics of the load. They cover all broadcasts of honest hosts, with those of the warm-up.
const (
	offeredMetric  = "offered load"  // requests a second
	achievedMetric = "achieved load" // those that their authors saved, and so began to send
	unsentMetric   = "broadcasts never sent"
)

// reachedShare is the part of the offered load that counts as reaching it.
const reachedShare = 0.97

// workDone is what the honest hosts of a run were asked to broadcast, and what they did.
type workDone struct {
	asked, saved []time.Duration
	unsent       int
}

func (t *gossipObserver) load(replicas map[[32]byte]netsim.HostSet) (l workDone) {
	for _, s := range t.broadcasts {
		if !replicas[s.space].Has(s.host) {
			continue
		}
		l.asked = append(l.asked, s.asked)
		if s.saved > 0 {
			l.saved = append(l.saved, s.saved)
		} else if len(s.by) == 0 { // otherwise its author crashed, and found it on the disk
			l.unsent++
		}
	}
	return l
}

// metrics returns those of the load. A single broadcast has no rate.
func (l workDone) metrics() []results.Metric {
	metrics := []results.Metric{{Name: unsentMetric, Value: float64(l.unsent)}}
	if span(l.asked) == 0 {
		return metrics
	}
	intervals := len(l.asked) - 1
	return append(metrics,
		results.Metric{Name: offeredMetric, Value: float64(intervals) / span(l.asked), Unit: "1/s"},
		results.Metric{Name: achievedMetric, Value: float64(max(0, intervals-l.unsent)) / max(span(l.asked), span(l.saved)), Unit: "1/s"},
	)
}

// countUnsentIn corrects the reliability among a checker's metrics, which covers only the broadcasts that were sent.
func (l workDone) countUnsentIn(metrics []results.Metric) {
	for i, m := range metrics {
		if m.Name == "reliability" && l.unsent > 0 {
			metrics[i].Value *= 1 - float64(l.unsent)/float64(len(l.asked))
		}
	}
}

// span returns the seconds from the earliest time to the latest.
func span(times []time.Duration) float64 {
	if len(times) == 0 {
		return 0
	}
	return (slices.Max(times) - slices.Min(times)).Seconds()
}

// reachedLoad reports whether the authors kept up with the requests.
func (s GossipSummary) reachedLoad() bool {
	return s.Figure(achievedMetric).Mean >= reachedShare*s.Figure(offeredMetric).Mean
}

// loadWarnings returns one for each case in which the authors did not keep up.
func (t GossipTable) loadWarnings() (warnings []string) {
	for _, c := range t.Cases {
		if c.reachedLoad() {
			continue
		}
		warning := fmt.Sprintf("the offered load was not reached (%s): the authors sent %s of %s broadcasts a second",
			strings.Join(c.words(), ", "), charts.Number(c.Figure(achievedMetric).Mean), charts.Number(c.Figure(offeredMetric).Mean))
		if unsent := c.Figure(unsentMetric); unsent.Mean > 0 {
			warning += fmt.Sprintf(", and never sent %s", charts.Number(unsent.Mean))
		}
		warnings = append(warnings, warning)
	}
	return warnings
}
