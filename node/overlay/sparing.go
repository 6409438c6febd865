package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Every neighbour sends frontiers, announcements and pulls, and each of those is acknowledged. A dozen neighbours take half of the
// slowest link that way. So a node whose slow link has a standing queue keeps only a few, until the link has been free for a while.

const (
	sparingNeighbours = 4
	narrowRate        = 16_000 // in bytes per second; a link that sends less behind a queue is a slow one
	sparingPeriod     = timing.LongestWait
)

// sparing is the state that decides whether a node keeps few neighbours.
type sparing struct {
	sparingUntil time.Duration
	sentBytes    int  // since the last tick
	isSuspect    bool // at the last tick, the link seemed slow and congested
	tickAt       time.Duration
}

// updateSparing starts or prolongs the time in which the node keeps few neighbours. It runs once per tick. Connections that lose
// packets have queues too, each its own. So an idle one is probed first, and must be as late as the others.
func (o *Overlay) updateSparing(out *step.Effects) {
	uplink := o.Uplink()
	isNarrow := uplink.IsNarrow() || o.sentBytes < int(narrowRate*(o.now-o.tickAt)/time.Second)
	isBusy := uplink.HasLongQueue(o.now) || o.IsSparing() && uplink.IsSlow(o.now)
	wasSuspect := o.isSuspect
	o.isSuspect = isBusy && isNarrow && !o.cfg.Static
	if wasSuspect && o.isSuspect && uplink.UnqueuedAt() < o.tickAt {
		o.sparingUntil = o.now + sparingPeriod
	}
	if o.isSuspect {
		o.probeIdle(out)
	}
	o.sentBytes, o.tickAt = 0, o.now
}

// probeIdle probes a neighbour that has nothing under way and could answer promptly, if there is one. They take turns.
func (o *Overlay) probeIdle(out *step.Effects) {
	for i := range o.links {
		if l := o.links[(o.ticks+i)%len(o.links)]; len(l.active) > 0 && l.Upload().IsIdle() && !l.Upload().IsDistant() {
			o.Probe(l, out)
			return
		}
	}
}

// IsSparing reports whether the node's link is slow, and has lately had a standing queue.
func (o *Overlay) IsSparing() bool { return o.now < o.sparingUntil }

// IsSparingDownlink reports whether the node is sparing, and has measured its downlink as slow.
func (o *Overlay) IsSparingDownlink() bool {
	return o.IsSparing() && o.Downlink().IsSlowerThan(narrowRate, o.now)
}

// wanted returns the size at which the view seeks and accepts no further neighbours.
func (v *view) wanted() int {
	if v.IsSparing() {
		return min(v.maxActive, max(sparingNeighbours, v.cfg.Least+1))
	}
	return v.maxActive
}

// declines reports whether the view has as many neighbours as a congested link can afford.
func (v *view) declines() bool { return v.IsSparing() && v.size() >= v.wanted() }

// dialsRarely reports whether the view makes only the dials that it needs, one at a time. Each takes seconds of a congested link.
func (v *view) dialsRarely() bool { return v.IsSparing() && v.size() >= max(v.cfg.Least, 1) }

// shed evicts the neighbours that the view cannot afford. Those that owe no answer go first.
func (v *view) shed(out *step.Effects) {
	for len(v.active) > v.wanted() {
		victim := v.victim()
		isIdle := func(m member) bool { return !m.outbound && m.Upload().IsIdle() }
		if i := slices.IndexFunc(v.active, isIdle); i >= 0 {
			victim = v.active[i].Link
		}
		v.evict(victim, out)
	}
}
