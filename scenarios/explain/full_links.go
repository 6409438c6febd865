package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A link is full in a slice of time if it carries at least fullShare of its rate, or if its queue needs fullDelay to drain. A sender
// that paces itself keeps the queue short, so the queue alone would not show that the link is its limit.
const (
	fullShare = 0.75
	fullDelay = time.Second
	linkSlice = 4 * time.Second

	leastQueue = 400 * time.Millisecond // that holds up a small frame
)

// linkLoad holds the times of the delay at which a link is full, and those of them at which it has a queue of at least leastQueue.
type linkLoad struct{ full, queued intervals }

func (w *storyBuilder) loadOf(l linkload.Link) linkLoad {
	load, isKnown := w.loads[l]
	if isKnown {
		return load
	}
	in := w.s.delay.interval
	points := w.x.links.Curve(l, in.begin, in.end, 1+int(in.length()/linkSlice))
	for i, p := range points {
		slice := interval{p.At, in.end}
		if i+1 < len(points) {
			slice.end = points[i+1].At
		}
		isFull := p.Rate > 0 && p.Throughput >= fullShare*p.Rate || p.Delay >= fullDelay
		if isFull {
			load.full = append(load.full, slice)
		}
		if isFull && p.Delay >= leastQueue {
			load.queued = append(load.queued, slice)
		}
	}
	w.loads[l] = load
	return load
}

// usageOf returns what a link carried from the first to the last time at which it was full.
func (w *storyBuilder) usageOf(l linkload.Link) linkload.Usage {
	full := w.loadOf(l).full
	return w.x.links.Usage(l, full[0].begin, full[len(full)-1].end)
}

// summarize names a link's rate, the largest parts of its load and the connections that ended, to follow the name of the link.
func (w *storyBuilder) summarize(u linkload.Usage) string {
	const unlimited = 1e18
	slowest := slices.MinFunc(u.Rates, func(a, b linkload.Rate) int { return cmp.Compare(cmp.Or(a.Bits, unlimited), cmp.Or(b.Bits, unlimited)) })
	parts := []string{linkload.FormatRate(slowest.Bits)}
	if slowest.Fault != "" {
		parts[0] += " under " + slowest.Fault
	}
	add := func(bytes float64, name string) {
		if bytes > 0 && 5*bytes >= u.Total.All() {
			parts = append(parts, fmt.Sprintf("%.0f %% %s", 100*bytes/u.Total.All(), name))
		}
	}
	for _, k := range slices.SortedStableFunc(slices.Values(u.ByKind), func(a, b linkload.KindBytes) int { return cmp.Compare(b.All(), a.All()) }) {
		add(k.All(), k.Kind)
	}
	add(u.Total.Repeats, "repeats")
	if u.Link.Direction == linkload.Down && len(u.ByPeer) > 0 {
		add(u.ByPeer[0].All(), "from "+w.peer(u.ByPeer[0].Peer))
	}
	ended := slices.DeleteFunc(slices.Clone(w.x.links.Disconnects(u.Link.Host, u.Begin, u.End)), func(d linkload.Disconnect) bool { return d.Cause == sim.EndClosed })
	text := strings.Join(parts, ", ")
	if len(ended) > 1 {
		text += fmt.Sprintf("; %d of the host's connections and dials end meanwhile", len(ended))
	}
	return "(" + text + ")"
}

// concludeFullLinks says what those of some links carried that were full for a tenth of the delay.
func (w *storyBuilder) concludeFullLinks(links []linkload.Link) {
	for i, l := range links {
		if l.Host == 0 || slices.Index(links, l) < i || 10*w.loadOf(l).full.length() <= w.s.delay.length() {
			continue
		}
		u := w.usageOf(l)
		w.conclude("link", "from %s to %s, %v", clock(u.Begin), clock(u.End), u)
	}
}
