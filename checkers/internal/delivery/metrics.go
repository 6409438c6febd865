package delivery

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// seriesInterval is the time between two points of the series of deliveries.
const seriesInterval = 250 * time.Millisecond

// extendSeries adds points to the series of deliveries up to the given time. Of a run of equal points, only the first and the
// last stay, so that idle time adds none.
func (d *Checker) extendSeries(at time.Duration) {
	s := &d.delivered
	for d.tick+seriesInterval <= at {
		d.tick += seriesInterval
		if d.due <= 0 {
			continue
		}
		share := report.Percent(d.done, d.due)
		n := len(s.Y)
		if n > 1 && s.Y[n-1] == share && s.Y[n-2] == share {
			n--
		}
		s.At, s.Y = append(s.At[:n], d.tick), append(s.Y[:n], share)
	}
}

func (d *Checker) addCountMetrics(saved, notDue int) {
	d.Metric("operations", float64(saved), "")
	d.Metric("deliveries", float64(d.done), "")
	d.Metric("deliveries not yet due at the end", float64(notDue), "")
	d.Metric("operations away with their author", float64(len(d.withAuthor)), "")
	d.Metric("settle time", d.History.Truth.Settle().Seconds(), "s")
	d.Metric("spread time", d.spread.Seconds(), "s")
	d.Metric("answers to catch-ups and wishes", float64(d.sync.responses), "")
	d.Metric("answers due at once", float64(d.sync.responsesDue), "")
	d.Metric("catch-ups that went on", float64(d.sync.continued), "")
	d.Metric("operations in answers", float64(d.sync.opsSent), "")
	d.Metric("summaries after one without an answer", float64(d.catchUps.repeated), "")
	d.Metric("chains in summaries", float64(d.sync.chainTips), "")
	d.Metric("operations asked for", float64(d.sync.opsRequested), "")
	d.Metric("heads that told of something new", float64(d.sync.newHeads), "")
	d.Metric("links that must be used", float64(d.conns.linksChecked), "")
	d.Metric("turns of neighbours", float64(d.conns.turnsChecked), "")
	d.Metric("dials due", float64(d.conns.dialsDue), "")
	d.Metric("connections closed by an honest end of two", float64(d.conns.honestCloses), "")
}

// addLatencyMetrics adds the distributions and the series. It returns the number of operations that reached all honest
// replicas that are up at the end.
func (d *Checker) addLatencyMetrics(s *model.Snapshot, v sim.View, saved int, replyTimes []delays.Sample) (everywhere int) {
	up := make([]container.Bitset, len(d.History.Spaces))
	for i := range s.Replicas {
		up[s.Replicas[i].Space.Number].Add(int(s.Replicas[i].Host))
	}
	d.countUndelivered(s, up, v)
	d.AddDelay(d.deliveryMeasure(), 0)
	t50, t99, t100 := d.spreadTimes(up)
	d.Percentiles("time to 50% of hosts", t50, saved)
	d.Percentiles("time to 99% of hosts", t99, saved)
	d.Percentiles("time to 100% of hosts", t100, saved)
	if d.latency.TotalCount() > 0 {
		for _, p := range [...]float64{50, 90, 99, 100} {
			d.Metric(fmt.Sprintf("delivery p%g", p), float64(d.latency.ValueAtQuantile(p))/1e6, "s")
		}
	}
	d.Percentiles("time to first reply", replyTimes, len(replyTimes))
	d.Series = append(d.Series, d.delivered, d.latencyCDF())
	return len(t100)
}

// measureDelivery records the latency of one delivery.
func (d *Checker) measureDelivery(s delays.Sample) {
	_ = d.latency.RecordValue(int64(s.Took / time.Microsecond)) // every duration is in range
	if s.Took >= d.slowest.Took {
		d.slowest = s
	}
	if d.keepsAll {
		d.samples = append(d.samples, s)
	}
}

// deliveryMeasure returns the latencies of single deliveries.
func (d *Checker) deliveryMeasure() delays.Measure {
	m := delays.Of(d.CheckerName, "delivery", d.samples)
	m.Finished, m.Ranked, m.Slowest = int(d.latency.TotalCount()), d.rankedLatency, d.slowest
	return m
}

// rankedLatency returns the latency of the delivery with a rank, to the histogram's precision.
func (d *Checker) rankedLatency(rank int) time.Duration {
	percent := 100 * float64(rank) / float64(d.latency.TotalCount())
	return time.Duration(d.latency.ValueAtQuantile(percent)) * time.Microsecond
}

// spreadTimes returns how long after it was saved each operation had reached 50, 99 and 100 % of the honest replicas.
// The last does not count hosts that are down at the end.
func (d *Checker) spreadTimes(up []container.Bitset) (t50, t99, t100 []delays.Sample) {
	for _, t := range d.order {
		sp := d.History.SpaceByID[decode.ToKey(t.op.Header.Space)]
		if t.saved < 0 || sp == nil {
			continue
		}
		all, work := d.numHonest[sp.Number], t.work(t.op.Host)
		if t.count >= (all+1)/2 {
			t50 = append(t50, work.EndingAt(t.t50))
		}
		if t.count >= (99*all+99)/100 {
			t99 = append(t99, work.EndingAt(t.t99))
		}
		if t.reached.Covers(up[sp.Number]) {
			t100 = append(t100, work.EndingAt(t.last))
		}
	}
	return t50, t99, t100
}

// latencyCDF returns the cumulative distribution of delivery latencies: At is the upper bound of a bucket, and Y the
// percentage of deliveries up to it.
func (d *Checker) latencyCDF() sim.Series {
	h := sim.Series{Name: "delivery latency, share below", Unit: "%"}
	total := d.latency.TotalCount()
	below := int64(0)
	for _, bar := range d.latency.Distribution() {
		below += bar.Count
		if bar.Count > 0 {
			h.At = append(h.At, time.Duration(bar.To)*time.Microsecond)
			h.Y = append(h.Y, 100*float64(below)/float64(total))
		}
	}
	return report.Downsample(h, 200)
}
