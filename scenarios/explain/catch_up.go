package explain

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// explainCatchUp explains why the watched host did not get an operation from the holder that was longest its neighbour
// or, without a membership protocol, connected to it: whether they compared heads, which one asked, and what went
// unanswered. It returns false if the operation was sent, or if the packets did not arrive.
func (w *storyBuilder) explainCatchUp() bool {
	key, deadline := w.s.watch, w.deadline()
	if key == 0 || len(w.s.ops) == 0 || w.s.privateTask || w.firstMark(func(m *mark) bool {
		return m.op == 0 && m.what == markSent && m.peer == key && m.carriesOp && m.at <= deadline
	}) != nil {
		return false // it was sent
	}
	if applied, restart := w.lastApplication(0, key, deadline); applied && restart == nil {
		return false // what is missing is something about the operation, such as its payload or a reply
	}
	partners, relation := w.connections(key), "a connection to it"
	if neighbours := w.neighbours(key); len(neighbours) > 0 {
		partners, relation = neighbours, "it as a neighbour"
	}
	best := w.longestHolderLink(partners, deadline)
	if best == nil {
		w.add(Line{At: deadline, Host: key, Text: w.describeIsolation(key, deadline), Wrong: true, Lacks: true, step: -1, order: 2})
		w.wrong = -1
		return true
	}
	n := best.peer
	w.involve(n)
	text := fmt.Sprintf("got the operation at %s; host %d has %s", clock(best.held), key, relation) // the holder may not know of that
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
		w.add(Line{At: best.end, Host: key, Text: fmt.Sprintf("cannot compare heads with host %d: no packet with heads has arrived (%d sent)", n, lost), step: -1})
		return false
	case len(theirs)+len(ours)+len(said) == 0:
		return halt(nil, n, nil, "and host %d do not compare heads before %s", key, clock(best.end))
	case len(said) == 0 && len(theirs) > 0:
		return halt(theirs[0], key, []sim.HostID{n}, "receives the heads of host %d (%s by %s) and does not request the missing operations from it", n, plural.Count(len(theirs), "time"), clock(best.end))
	case len(said) == 0:
		return halt(ours[0], n, []sim.HostID{key}, "receives the heads of host %d, which lacks it (%s by %s), and its own do not come back", key, plural.Count(len(ours), "time"), clock(best.end))
	case len(heard) == 0:
		w.add(Line{At: said[0].at, Host: key, Text: fmt.Sprintf("requests missing operations from host %d (%s), but no request arrives by %s", n, plural.Count(len(said), "time"), clock(best.end)), step: said[0].step})
		return false
	}
	answers := slices.DeleteFunc(all(markSent, n, key, "push"), func(m *mark) bool { return m.at < heard[0].at })
	namesIt := func(m *mark) bool { return m.op == 0 && m.class == "want" && m.at >= best.begin && m.at <= best.end }
	named := w.firstMark(func(m *mark) bool { return namesIt(m) && m.what == markReceived && m.host == n && m.peer == key })
	summary := slices.IndexFunc(heard, func(m *mark) bool { return m.class != "want" })
	asks := fmt.Sprintf("is asked by host %d for missing operations (%s by %s)", key, plural.Count(len(heard), "time"), clock(best.end))
	switch {
	case len(answers) == 0 && (named != nil || summary >= 0): // it may itself lack the other operations that were requested
		return halt(heard[0], n, []sim.HostID{key}, "%s and does not respond", asks)
	case named != nil:
		return halt(named, n, []sim.HostID{key}, "is asked for it by id by host %d, and does not send it by %s", key, clock(deadline))
	case summary >= 0:
		return halt(heard[summary], n, []sim.HostID{key}, "%s and responds without it", asks)
	}
	if lost := w.firstMark(func(m *mark) bool { return namesIt(m) && m.what == markSent && m.host == key && m.peer == n }); lost != nil {
		w.add(Line{At: lost.at, Host: key, Text: fmt.Sprintf("asks host %d for it, but the request does not arrive by %s", n, clock(best.end)), step: lost.step})
		return false
	}
	return halt(said[0], key, nil, "asks host %d for other operations (%s by %s), but not for this one", n, plural.Count(len(said), "time"), clock(best.end))
}

// deadline returns when the operation was due, or else the time of the violation.
func (w *storyBuilder) deadline() time.Duration { return cmp.Or(w.s.deadline, w.s.at) }
