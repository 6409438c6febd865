package broadcast

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Verdict implements sim.Checker.
func (c *Conservation) Verdict(end sim.End) sim.Verdict {
	exact, settled := 0, 0
	for _, w := range c.waves {
		over := w.last
		if w.buffered { // it may lie somewhere until its causes are asked for
			over += 2 * c.Truth.Broadcast.Timeout
		}
		if over >= end.At || !w.tree.spans || w.pressed || w.sent != w.payloads || !c.still(w, over) {
			continue
		}
		switch c.Truth.Broadcast.Strategy {
		case "flood":
			exact++
			c.flooded(w)
		case "plumtree":
			if c.followed(w) {
				exact++
			}
			if c.settles(w) {
				settled++
			}
		}
	}
	c.measure()
	c.Metric("broadcasts held to their law", float64(exact), "")
	c.Metric("broadcasts that had to leave a tree", float64(settled), "")
	c.Metric("operations overtaken by more urgent ones", float64(c.overtaken), "")
	held := 0
	for rank, waits := range c.waits {
		if held += len(waits); len(waits) > 0 {
			c.Percentiles("wait for credit of "+rankName(rank), waits, len(waits))
		}
	}
	return c.Build(end, report.Counts(len(c.waves), "broadcasts", exact, "with exactly the payloads of their law", settled, "that left a tree", c.Checked, "payloads within credit", held, "held back for it", c.overtaken, "overtaken"))
}

// still tells whether overlay and network were undisturbed from the beginning of a wave until an instant.
func (c *Conservation) still(w *wave, until time.Duration) bool {
	return !anyWithin(w.grove.changed, w.began, until) && !c.Truth.Disturbed(w.began, until)
}

// flooded judges the first law: all hosts are reached, by sum(degree) - (n-1) payloads.
func (c *Conservation) flooded(w *wave) {
	if want := 2*w.tree.links - (w.alive - 1); w.payloads != want || w.hosts != w.alive {
		c.Fail(w.began, w.event, "the flood of operation %s from host %d reached %d of %d hosts with %d payloads; their degrees sum to %d, which makes %d", w.op, w.op.Host, w.hosts, w.alive, w.payloads, 2*w.tree.links, want)
	}
}

// followed judges the second law, and tells whether it applies: a wave that finds a tree, which no other changes under it,
// reaches all hosts by n-1 payloads. It does not where a payload on its way was slower than the timeout.
func (c *Conservation) followed(w *wave) bool {
	if w.tree.links != w.alive-1 || !w.stalled && (w.asked || !w.alone() && anyWithin(w.grove.bent, w.began, w.last)) {
		return false
	}
	if w.stalled {
		c.Fail(w.began, w.event, "operation %s from host %d found a tree over all %d hosts, and was not passed on along all of it: some had to ask", w.op, w.op.Host, w.alive)
	} else if w.payloads != w.alive-1 || w.hosts != w.alive {
		c.Fail(w.began, w.event, "operation %s from host %d found a tree over all %d hosts, and reached %d with %d payloads", w.op, w.op.Host, w.alive, w.hosts, w.payloads)
	}
	return true
}

// settles judges that one wave which runs alone prunes every cycle and nothing else, and tells whether that applies.
func (c *Conservation) settles(w *wave) bool {
	if w.next == nil || !w.alone() || w.asked || !c.still(w, w.next.began) {
		return false
	}
	if left := w.next.tree; !left.spans {
		c.Fail(w.began, w.event, "operation %s from host %d ran alone and left the tree torn, or links whose ends differ on being in it", w.op, w.op.Host)
	} else if left.links != w.alive-1 {
		c.Fail(w.began, w.event, "operation %s from host %d ran alone and left %d eager links among %d hosts, which is no tree", w.op, w.op.Host, left.links, w.alive)
	}
	return true
}

func (w *wave) alone() bool {
	return w.quiet && (w.next == nil || w.next.quiet && w.last < w.next.began)
}

// measure gives the figures of the literature (Leitão, Pereira, Rodrigues, SRDS 2007, §2.3) for each broadcast, and their means.
// What it costs is that of the later half, for the first ones build the tree.
func (c *Conservation) measure() {
	all := slices.DeleteFunc(slices.Clone(c.waves), func(w *wave) bool { return w.alive < 2 })
	later := all[len(all)/2:]
	mean := func(name, unit string, waves []*wave, of func(*wave) float64) {
		sum := 0.0
		for _, w := range waves {
			sum += of(w)
		}
		if len(waves) > 0 {
			c.Metric(name, sum/float64(len(waves)), unit)
		}
	}
	plot := func(name, unit string, waves []*wave, of func(*wave) float64) {
		mean(name, unit, waves, of)
		s := sim.Series{Name: name, Unit: unit}
		for _, w := range all {
			s.At, s.Y = append(s.At, w.began), append(s.Y, of(w))
		}
		if len(all) > 0 {
			c.Series = append(c.Series, report.Downsample(s, 2000))
		}
	}
	reliability := func(w *wave) float64 { return 100 * float64(min(w.hosts, w.alive)) / float64(w.alive) }
	plot("reliability", "%", all, reliability)
	mean("reliability after the failure", "%", slices.DeleteFunc(slices.Clone(all), func(w *wave) bool { return w.grove.failed == 0 || w.began < w.grove.failed }), reliability)
	mean("payload messages", "", later, func(w *wave) float64 { return float64(w.payloads) })
	mean("control messages", "", later, func(w *wave) float64 { return float64(w.control) })
	plot("relative message redundancy", "", later, func(w *wave) float64 { return float64(w.payloads-(w.hosts-1)) / float64(max(1, w.hosts-1)) })
	plot("last delivery hop", "", later, func(w *wave) float64 { return float64(w.hops) })
	mean("copies per node and operation", "", later, func(w *wave) float64 { return float64(w.payloads+w.others) / float64(max(w.grove.holders, w.alive)-1) })
}
