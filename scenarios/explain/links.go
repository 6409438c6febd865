package explain

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A host has connections, and with a membership protocol also neighbours: the peers in its active view of a space. It
// compares heads only with those. Its other connections serve receipts, shuffles and other spaces.

// Marks for changes of the watched host's active view.
const markViewAdd, markViewRemove = "chosen", "unchosen"

// onNeighbourNote marks a change of the watched host's active view in the operation's space.
func (t *trace) onNeighbourNote(h *hostState, host sim.HostID, at time.Duration, n *step.Note) {
	if s := t.subject; host == s.watch && len(s.ops) > 0 && n.Op == s.ops[0].space {
		m := mark{what: markViewAdd, at: at, step: h.last, host: host, peer: sim.HostOf(n.Peer), op: -1, n: n.N}
		if n.N < 0 {
			m.what, m.n = markViewRemove, -n.N
		}
		t.addMark(m)
	}
}

// link is an interval in which the watched host had a peer, over one connection or several that overlap.
type link struct {
	peer       sim.HostID
	begin, end time.Duration // end is never if the link outlasts the run
}

func (w *storyBuilder) connections(h sim.HostID) []link {
	return w.t.links(h, markConnUp, markConnDown)
}

func (w *storyBuilder) neighbours(h sim.HostID) []link {
	return w.t.links(h, markViewAdd, markViewRemove)
}

// links returns the intervals between two kinds of marks at a host, in the order of their beginnings.
func (t *trace) links(h sim.HostID, up, down string) (all []link) {
	open := map[int64]int{} // indexes into all, by connection
	isOpen := func(i int) bool { return slices.Contains(slices.Collect(maps.Values(open)), i) }
	for _, m := range t.marks {
		switch {
		case m.host != h:
		case m.what == up:
			i := slices.IndexFunc(all, func(l link) bool { return l.peer == m.peer && l.end == never })
			if i < 0 {
				i = len(all)
				all = append(all, link{m.peer, m.at, never})
			}
			open[m.n] = i
		case m.what == down:
			i, wasOpen := open[m.n]
			delete(open, m.n)
			if wasOpen && !isOpen(i) {
				all[i].end = m.at
			}
		case m.what == markCrash:
			for _, i := range open {
				all[i].end = m.at
			}
			clear(open)
		}
	}
	return all
}

func peersAt(links []link, at time.Duration) (peers []sim.HostID) {
	for _, l := range links {
		if l.begin <= at && at < l.end {
			peers = append(peers, l.peer)
		}
	}
	return peers
}

// describeLinks says which neighbours and which other connections a host has at a time.
func (w *storyBuilder) describeLinks(h sim.HostID, at time.Duration) string {
	connected := peersAt(w.connections(h), at)
	neighbours := peersAt(w.neighbours(h), at)
	others := slices.DeleteFunc(slices.Clone(connected), func(peer sim.HostID) bool { return slices.Contains(neighbours, peer) })
	switch {
	case len(neighbours) > 0 && len(others) > 0:
		return fmt.Sprintf("at that time it has %s in its active view, and is also connected to %s", listed(neighbours), listed(others))
	case len(neighbours) > 0:
		return "at that time it has " + listed(neighbours) + " in its active view"
	case len(connected) == 0:
		return "at that time it has no connection"
	case len(w.neighbours(h)) > 0:
		return "at that time it has no neighbour, but is connected to " + listed(connected)
	}
	return "at that time it is connected to " + listed(connected)
}

// describeIsolation describes a host that could get the operation from no honest partner before the deadline.
func (w *storyBuilder) describeIsolation(h sim.HostID, deadline time.Duration) string {
	now := w.describeLinks(h, deadline)
	connected := w.longestHolderLink(w.connections(h), deadline)
	if connected == nil {
		return "has had no connection to an honest host that holds it; " + now
	}
	return fmt.Sprintf("has had no honest neighbour that holds it; host %d held it and was connected from %s to %s, but was no neighbour; %s",
		connected.peer, clock(connected.begin), clock(connected.end), now)
}

// holderLink is the part of a link in which its peer had the operation.
type holderLink struct {
	link
	held time.Duration // when the peer got the operation
	step int32         // the step in which it got it
}

// longestHolderLink finds the link to an honest holder of the operation that lasted longest before the deadline, or nil.
// Ties go to the first.
func (w *storyBuilder) longestHolderLink(links []link, deadline time.Duration) (best *holderLink) {
	holders := map[sim.HostID]holderLink{}
	if a, ok := w.t.authored[w.s.ops[0].id]; ok {
		holders[a.host] = holderLink{held: a.at, step: a.step}
	}
	for _, a := range w.t.applied {
		h := sim.HostID(w.t.steps[a.step].host)
		if _, has := holders[h]; !has && a.id == w.s.ops[0].id {
			holders[h] = holderLink{held: w.t.timeOf(a.step), step: a.step}
		}
	}
	for _, l := range links {
		holder, has := holders[l.peer]
		holder.link = link{l.peer, max(l.begin, holder.held), min(l.end, deadline)}
		if !has || w.byzantine(l.peer) || holder.begin >= holder.end {
			continue
		}
		if best == nil || holder.end-holder.begin > best.end-best.begin {
			best = &holder
		}
	}
	return best
}
