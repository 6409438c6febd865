package explain

import (
	"cmp"
	"fmt"
	"slices"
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
)

// findFullLinks returns the links of a wait's hosts that were full in it, the one that was so for longest first. The links against the
// packet's direction count too, since they carry the requests for it and the acknowledgements.
func (w *storyBuilder) findFullLinks(x wait) (full []obstacle) {
	if w.x.links == nil || !x.usesNetwork() && x.kind != waitUnanswered {
		return nil
	}
	links := []linkload.Link{
		{Host: x.from, Direction: linkload.Up}, {Host: x.to, Direction: linkload.Down},
		{Host: x.from, Direction: linkload.Down}, {Host: x.to, Direction: linkload.Up},
	}
	if x.kind == waitUnanswered { // the question has arrived, so only the answer's own link can keep it back
		links = links[:1]
	}
	for _, l := range links {
		times := w.fullTimes(l, x.interval)
		if len(times) > 0 {
			full = append(full, obstacle{kind: byLink, text: fmt.Sprintf("the full %v of %s", l.Direction, w.peer(l.Host)), times: times, link: l})
		}
	}
	slices.SortStableFunc(full, func(a, b obstacle) int { return cmp.Compare(b.times.length(), a.times.length()) })
	return full
}

func (w *storyBuilder) fullTimes(l linkload.Link, in interval) (full intervals) {
	points := w.x.links.Curve(l, in.begin, in.end, 1+int(in.length()/linkSlice))
	for i, p := range points {
		slice := interval{p.At, in.end}
		if i+1 < len(points) {
			slice.end = points[i+1].At
		}
		if p.Rate > 0 && p.Throughput >= fullShare*p.Rate || p.Delay >= fullDelay {
			full = append(full, slice)
		}
	}
	return full.merged()
}

// usageIn returns what a link carried from the first to the last of some times.
func (w *storyBuilder) usageIn(l linkload.Link, times intervals) linkload.Usage {
	return w.x.links.Usage(l, times[0].begin, times[len(times)-1].end)
}

// summarize names a link's rate and the largest parts of its load, to follow the name of the link.
func (w *storyBuilder) summarize(u linkload.Usage) string {
	slowest := slices.MinFunc(u.Rates, func(a, b linkload.Rate) int {
		return cmp.Compare(cmp.Or(a.Bits, unlimitedRate), cmp.Or(b.Bits, unlimitedRate))
	})
	text := "(" + linkload.FormatRate(slowest.Bits)
	if slowest.Fault != "" {
		text += " under " + slowest.Fault
	}
	if u.Total.All() == 0 {
		return text + ")"
	}
	percent := func(bytes float64) string { return fmt.Sprintf("%.0f %%", 100*bytes/u.Total.All()) }
	text += fmt.Sprintf(": %s %s frames", percent(u.ByKind[0].Frames()), u.ByKind[0].Kind)
	if overhead := u.Total.Headers + u.Total.Acks; 5*overhead > u.Total.All() {
		text += ", " + percent(overhead) + " headers and acknowledgements"
	}
	if u.Link.Direction == linkload.Down {
		text += fmt.Sprintf("; %s from %s", percent(u.ByPeer[0].All()), w.peer(u.ByPeer[0].Peer))
	}
	return text + "; " + percent(u.Total.Repeats) + " repeats)"
}

const unlimitedRate = 1e18

// concludeLink adds what a link carried.
func (w *storyBuilder) concludeLink(u linkload.Usage) {
	var byzantine []sim.HostID
	for _, p := range u.ByPeer {
		if u.Link.Direction == linkload.Down && w.byzantine(p.Peer) {
			byzantine = append(byzantine, p.Peer)
		}
	}
	text := fmt.Sprintf("from %s to %s, %v", clock(u.Begin), clock(u.End), u)
	if len(byzantine) > 0 {
		text += "; Byzantine senders: " + listed(byzantine)
	}
	w.conclude("link", "%s", text)
}
