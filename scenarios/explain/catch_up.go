package explain

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/plural"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// holderLink is an interval in which a host that had the operation was connected to the host that lacks it.
type holderLink struct {
	host       sim.HostID
	held       time.Duration // when it got the operation
	step       int32         // the step in which it got it
	begin, end time.Duration
}

// Marks for changes of the watched host's active view. A host that has one compares heads only with these peers.
const markViewAdd, markViewRemove = "chosen", "unchosen"

// onNeighbourNote marks a change of the watched host's active view in the operation's space.
func (t *trace) onNeighbourNote(h *hostState, host sim.HostID, at time.Duration, n *step.Note) {
	h.hasMembership = true
	if s := t.subject; host == s.watch && len(s.ops) > 0 && n.Op == s.ops[0].space {
		m := mark{what: markViewAdd, at: at, step: h.last, host: host, peer: sim.HostOf(n.Peer), op: -1}
		if n.N < 0 {
			m.what = markViewRemove
		}
		t.addMark(m)
	}
}

// explainCatchUp explains why the watched host did not get an operation from the holder to which it was connected
// longest: whether they compared heads, which one asked, and what went unanswered. It returns false if the operation
// was sent, or if the network lost the packets.
func (w *storyBuilder) explainCatchUp() bool {
	key, deadline := w.s.watch, w.deadline()
	if key == 0 || len(w.s.ops) == 0 || w.s.privateTask || w.firstMark(func(m *mark) bool {
		return m.op == 0 && m.what == markSent && m.peer == key && m.carriesOp() && m.at <= deadline
	}) != nil {
		return false // it was sent
	}
	best := w.longestHolderLink(key, deadline)
	if best == nil {
		w.add(Line{At: deadline, Host: key, Text: "was never connected to a host that has it; " + w.describeLinks(key, deadline), Wrong: true, Lacks: true, step: -1, order: 2})
		w.wrong = -1
		return true
	}
	n := best.host
	w.involve(n)
	text := fmt.Sprintf("has had it since %s and is connected to host %d", clock(best.held), key)
	if best.end < deadline {
		text += " until " + clock(best.end)
	}
	w.add(Line{At: best.begin, Host: n, Text: text, step: -1, order: 2})

	all := func(what string, from, to sim.HostID, classes ...string) (list []*mark) {
		for i := range w.t.marks {
			m := &w.t.marks[i]
			of, at := m.peer, m.host
			if what == markSent {
				of, at = m.host, m.peer
			}
			if m.op == -1 && m.what == what && of == from && at == to && m.at >= best.begin && m.at <= best.end && slices.Contains(classes, m.class) {
				list = append(list, m)
			}
		}
		return list
	}
	halt := func(m *mark, host sim.HostID, from []sim.HostID, format string, args ...any) bool {
		l := Line{At: best.begin, Host: host, From: from, Text: fmt.Sprintf(format, args...), Wrong: true, Lacks: true, step: best.step, order: 3}
		if m != nil {
			l.At, l.step = m.at, m.step
		}
		w.wrong = l.step
		w.add(l)
		return true
	}
	theirs, ours := all(markReceived, n, key, "heads", "frontier"), all(markReceived, key, n, "heads", "frontier")
	said, heard := all(markSent, key, n, "want", "summary", "pull"), all(markReceived, key, n, "want", "summary", "pull")
	lost := len(all(markSent, n, key, "heads", "frontier")) + len(all(markSent, key, n, "heads", "frontier"))
	switch {
	case len(theirs)+len(ours)+len(said) == 0 && lost > 0:
		w.add(Line{At: best.end, Host: key, Text: fmt.Sprintf("cannot compare heads with host %d: every packet is lost (%d sent)", n, lost), step: -1})
		return false
	case len(theirs)+len(ours)+len(said) == 0:
		return halt(nil, n, nil, "and host %d do not compare heads before %s", key, clock(best.end))
	case len(said) == 0 && len(theirs) > 0:
		return halt(theirs[0], key, []sim.HostID{n}, "receives the heads of host %d (%s by %s) and never requests the missing operations", n, plural.Count(len(theirs), "time"), clock(best.end))
	case len(said) == 0:
		return halt(ours[0], n, []sim.HostID{key}, "receives the heads of host %d, which lacks it (%s by %s), and never responds with its own", key, plural.Count(len(ours), "time"), clock(best.end))
	case len(heard) == 0:
		w.add(Line{At: said[0].at, Host: key, Text: fmt.Sprintf("requests missing operations from host %d (%s), but no request arrives", n, plural.Count(len(said), "time")), step: said[0].step})
		return false
	}
	answers := slices.DeleteFunc(all(markSent, n, key, "push"), func(m *mark) bool { return m.at < heard[0].at })
	named := w.firstMark(func(m *mark) bool {
		return m.op == 0 && m.what == markReceived && m.class == "want" && m.host == n && m.peer == key
	})
	summary := slices.IndexFunc(heard, func(m *mark) bool { return m.class != "want" })
	asks := fmt.Sprintf("is asked by host %d for missing operations (%s by %s)", key, plural.Count(len(heard), "time"), clock(best.end))
	switch {
	case len(answers) == 0 && (named != nil || summary >= 0): // it may itself lack the other operations that were requested
		return halt(heard[0], n, []sim.HostID{key}, "%s and never responds", asks)
	case named != nil:
		return halt(named, n, []sim.HostID{key}, "is asked for it by id by host %d and never sends it", key)
	case summary >= 0:
		return halt(heard[summary], n, []sim.HostID{key}, "%s and responds without it", asks)
	}
	return halt(said[0], key, []sim.HostID{n}, "asks host %d for other operations (%s by %s), but never for this one", n, plural.Count(len(said), "time"), clock(best.end))
}

// deadline returns when the operation was due, or else the time of the violation.
func (w *storyBuilder) deadline() time.Duration { return cmp.Or(w.s.deadline, w.s.at) }

// longestHolderLink finds the honest holder of the operation to which a host was connected longest before the deadline.
// Ties go to the first.
func (w *storyBuilder) longestHolderLink(key sim.HostID, deadline time.Duration) (best *holderLink) {
	held := map[sim.HostID]holderLink{}
	if a, ok := w.t.authored[w.s.ops[0].id]; ok {
		held[a.host] = holderLink{held: a.at, step: a.step}
	}
	for _, a := range w.t.applied {
		p := &w.t.steps[a.step]
		if h := sim.HostID(p.host); a.id == w.s.ops[0].id {
			if _, has := held[h]; !has {
				held[h] = holderLink{held: time.Duration(p.at), step: a.step}
			}
		}
	}
	since := map[sim.HostID]time.Duration{}
	var ends []holderLink
	unlink := func(h sim.HostID, at time.Duration) {
		begin, up := since[h]
		by, has := held[h]
		delete(since, h)
		if !up || !has || w.x.view.Liar(h) {
			return
		}
		if s := (holderLink{h, by.held, by.step, max(begin, by.held), min(at, deadline)}); s.begin < s.end {
			ends = append(ends, s)
		}
	}
	part := func(at time.Duration) {
		for h := sim.HostID(1); int(h) <= w.x.view.Hosts(); h++ {
			unlink(h, at)
		}
	}
	begins, stops := markConnUp, markConnDown
	if slices.ContainsFunc(w.t.marks, func(m mark) bool { return m.what == markViewAdd }) {
		begins, stops = markViewAdd, markViewRemove
	}
	for _, m := range w.t.marks {
		switch {
		case m.host != key:
		case m.what == begins:
			if _, up := since[m.peer]; !up {
				since[m.peer] = m.at
			}
		case m.what == stops:
			unlink(m.peer, m.at)
		case m.what == markCrash:
			part(m.at)
		}
	}
	part(deadline)
	for i := range ends {
		if s := &ends[i]; best == nil || s.end-s.begin > best.end-best.begin {
			best = s
		}
	}
	return best
}
