package bench

import (
	"fmt"
	"math"
	"time"

	"gonum.org/v1/gonum/stat"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The slope of the mean delay does not show every backlog. That of one host is lost among the others, and on a lossy link a
// backlog grows by fits and starts, and levels off when nodes drop what they cannot send. But a queue that keeps up runs empty now
// and then, after which a broadcast is as fast as ever. So a backlog is also overload if it stands: during the last quarter of the
// broadcasts, even the fastest from or to some host is far slower than that host's fastest of all.
//
// Faults and a change of the tree can do that too. So it must also be far slower than what is usual at the lightest load, and by
// more than the interval between broadcasts.
const (
	standingMetric = "standing delay" // the fastest of that quarter, at the worst such host; 0 if there is none
	standingRatio  = 3

	leastLateDelays = 5 // of a host in that quarter; fewer may all be slow by chance
)

// fastest has the least delays of the broadcasts from one host, or to one.
type fastest struct {
	ever, late float64
	lateDelays int
}

type fastestByHost map[sim.HostID]fastest

func (m fastestByHost) add(h sim.HostID, delay float64, isLate bool) {
	f, known := m[h]
	if !known {
		f = fastest{ever: math.Inf(1), late: math.Inf(1)}
	}
	f.ever = min(f.ever, delay)
	if isLate {
		f.late = min(f.late, delay)
		f.lateDelays++
	}
	m[h] = f
}

func (m fastestByHost) standing() (worst float64) {
	for _, f := range m {
		if f.lateDelays >= leastLateDelays && f.late >= standingRatio*f.ever {
			worst = max(worst, f.late)
		}
	}
	return worst
}

func (t *gossipObserver) standing(replicas map[[32]byte]netsim.HostSet, end time.Duration) results.Metric {
	from, to := fastestByHost{}, fastestByHost{}
	for i, s := range t.broadcasts {
		delays, _ := t.delays(s, replicas[s.space], end)
		if len(delays) == 0 || !replicas[s.space].Has(s.host) {
			continue
		}
		isLate := i >= len(t.broadcasts)*3/4
		from.add(s.host, stat.Mean(delays, nil), isLate)
		for k, h := range s.by {
			if replicas[s.space].Has(h) && t.stayedUp(h, s, s.took[k]) {
				to.add(h, s.took[k], isLate)
			}
		}
	}
	return results.Metric{Name: standingMetric, Value: max(from.standing(), to.standing()), Unit: "s"}
}

// standingBacklog returns why a point is overloaded, or "". lightest is the point with the lowest rate.
func standingBacklog(point, lightest GossipSummary) string {
	delay, median := point.Figure(standingMetric).Mean, lightest.Figure("delivery p50").Mean
	usual := max(standingRatio*median, lightest.Figure("delivery p99").Mean)
	backlog := delay - median
	if delay <= usual || backlog < 1/point.position(LoadCurve) {
		return ""
	}
	return fmt.Sprintf("a backlog of %s does not drain", charts.Amount(backlog, "s"))
}
