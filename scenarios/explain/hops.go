package explain

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxHops bounds how far an operation is followed back.
const maxHops = 64

// hop is one packet on an operation's way from host to host.
type hop struct {
	*mark                   // the arrival
	sent      time.Duration // 0 if the sending step is unknown
	outcome   string        // what the receiver did with the operation
	byzantine string        // the Byzantine action that the packet is, if any
}

const appliedAtOnce = "applies it"

// addPath adds the first path by which an operation reached a host, in as few lines as fold allows.
func (w *storyBuilder) addPath(i int, h sim.HostID, last time.Duration) {
	for _, leg := range fold(w.hops(i, h, last)) {
		first, end := leg[0], leg[len(leg)-1]
		l := Line{At: end.at, Host: end.host, From: []sim.HostID{first.peer}, step: end.step, rank: 2, order: 1, byzantine: end.byzantine}
		for _, relay := range leg[:len(leg)-1] {
			l.via = append(l.via, relay.host)
		}
		l.Text = fmt.Sprintf("receives %s from %s", w.opName(i), w.peer(first.peer))
		how := end.class
		if len(l.via) > 0 {
			l.Text += " via " + listed(l.via)
			how = fmt.Sprintf("%d hops", len(leg))
		}
		if first.sent > 0 {
			how += ", sent at " + clock(first.sent)
			l.Arrow = &Arrow{From: first.peer, Sent: first.sent, Received: end.at}
		}
		l.Text += fmt.Sprintf(" (%s); %s", how, end.outcome)
		if end.host == w.failingHost() {
			l.rank = 0
		}
		w.add(l)
	}
}

// hops returns the packets by which an operation first reached a host before last, the earliest first.
func (w *storyBuilder) hops(i int, h sim.HostID, last time.Duration) (list []hop) {
	author := w.t.authored[w.s.ops[i].id].host
	for h != author && len(list) < maxHops {
		m := w.firstMark(func(m *mark) bool {
			return m.what == markReceived && m.op == i && m.host == h && m.at <= last && m.carriesOp
		})
		if m == nil {
			break
		}
		w.involve(h)
		w.involve(m.peer)
		next := hop{mark: m, outcome: w.outcome(i, m), byzantine: w.t.byzantineInputs[m.step]}
		h, last = m.peer, m.at
		if p := &w.t.steps[m.step]; p.from >= 0 {
			next.sent = time.Duration(p.sent)
			last = next.sent
		}
		list = append(list, next)
	}
	slices.Reverse(list)
	return list
}

// fold groups hops into legs of one line each. A leg continues through a host that only relays the operation. It ends at
// a host that
//   - does not apply the operation at once,
//   - receives or sends it as a Byzantine action, or
//   - receives it late, or passes it on late.
func fold(hops []hop) (legs [][]hop) {
	routine := func(h hop) bool { return h.byzantine == "" && h.sent > 0 && h.at-h.sent <= delayed }
	begin := 0
	for i, h := range hops {
		if i+1 < len(hops) && h.outcome == appliedAtOnce && routine(h) && routine(hops[i+1]) && hops[i+1].sent-h.at <= delayed {
			continue
		}
		legs = append(legs, hops[begin:i+1])
		begin = i + 1
	}
	return legs
}

// outcome says what a host does with an operation, in the step in which it arrives or later.
func (w *storyBuilder) outcome(i int, came *mark) string {
	for _, m := range w.t.marks {
		if m.op != i || m.host != came.host || m.at < came.at {
			continue
		}
		when := ""
		if m.step != came.step {
			when = " at " + clock(m.at)
		}
		switch m.what {
		case "applied":
			return appliedAtOnce + when
		case "refused":
			return "refuses it" + when + " (" + m.text + ")"
		case "withheld":
			return "withholds it" + when + ", for lack of room in its storage budget"
		case "buffered":
			return "buffers it" + when + " " + w.describeAwaited(i, m.step)
		}
	}
	if w.wrong < 0 && w.s.isMissing() {
		w.wrong = came.step
	}
	return "drops it without applying, refusing or buffering it"
}
