package explain

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// addOperation adds how the i-th operation reached the failing host, and what that host reported about it.
func (w *storyBuilder) addOperation(i int) {
	author, last := w.addAuthor(i), w.s.at
	targets := w.targets(i, author)
	if w.wrong >= 0 {
		last = time.Duration(w.t.steps[w.wrong].at)
	}
	for _, h := range targets {
		if h != author {
			w.addPath(i, h, last)
		}
		w.addNotes(i, h)
	}
	if w.s.ops[i].role == "" || w.s.ops[i].role == "result" {
		w.addDelivery(i, author, targets)
	}
}

// addAuthor adds the signing of an operation and returns the author's host, or 0 if no host reported it.
func (w *storyBuilder) addAuthor(i int) sim.HostID {
	a, ok := w.t.authored[w.s.ops[i].id]
	if !ok {
		return 0
	}
	w.involve(a.host)
	text := "signs " + w.opName(i)
	if m := w.firstMark(func(m *mark) bool { return m.op == i && m.what == "saved" && m.host == a.host }); m != nil {
		text += fmt.Sprintf(", saved to disk at %s", clock(m.at))
	} else if w.s.slowWrite != nil {
		text += "; " + w.describeDisk(i, a.host, w.s.at)
	}
	w.add(Line{At: a.at, Host: a.host, Text: text, step: a.step, order: 1, byzantine: w.t.byzantineActionIn(a.step, noPacket), context: w.s.ops[i].role == "task"})
	return a.host
}

// targets returns the hosts to which the operation's path is shown.
func (w *storyBuilder) targets(i int, author sim.HostID) (list []sim.HostID) {
	if w.wrong >= 0 {
		list = append(list, sim.HostID(w.t.steps[w.wrong].host))
	} else if len(w.s.hosts) > 0 {
		list = append(list, w.s.hosts[0])
	}
	return list
}

// addNotes adds what a host reported about an operation, other than applying it.
func (w *storyBuilder) addNotes(i int, h sim.HostID) {
	said := map[string]bool{}
	for _, m := range w.t.marks {
		if m.op != i || m.host != h || said[m.what] {
			continue
		}
		text, rank := "", 1
		switch m.what {
		case "durable":
			text = fmt.Sprintf("reports %s durable, with receipts from %s", w.opName(i), m.text)
		case "receipt":
			if w.s.checker != "durability" || m.step != w.wrong {
				continue
			}
			text = fmt.Sprintf("sends host %d a receipt for %s; %s", m.peer, w.opName(i), w.describeDisk(i, h, m.at))
		case "taken":
			text = "takes task " + shortID(w.s.ops[i].id)
		case "settled":
			text = "settles task " + shortID(w.s.ops[i].id)
		case "blamed":
			text = "blames the device that signed " + w.opName(i)
		case "forgotten":
			text = "evicts " + w.opName(i) + " from its buffer"
		case "refused":
			text = fmt.Sprintf("refuses %s: %s", w.opName(i), m.text)
			rank = 0
		}
		if text != "" {
			said[m.what] = true
			w.add(Line{At: m.at, Host: h, Text: text, step: m.step, rank: rank, order: 2})
		}
	}
}

// addDelivery adds the receipts that the author received and, for a missing operation, the attempts to send it.
func (w *storyBuilder) addDelivery(i int, author sim.HostID, targets []sim.HostID) {
	key := w.failingHost()
	seen := map[sim.HostID]bool{}
	for _, m := range w.t.marks {
		if m.op == i && m.what == markReceived && m.class == "receipt" && m.host == author && !seen[m.peer] && len(seen) < 4 && (w.s.checker == "durability" || w.s.symptom == results.SlowReply) && m.at <= max(w.s.at, w.stepAt()) {
			seen[m.peer] = true
			w.involve(m.peer)
			w.add(Line{At: m.at, Host: author, From: []sim.HostID{m.peer}, Text: fmt.Sprintf("receives a receipt for %s from %s", w.opName(i), w.peer(m.peer)), byzantine: w.t.byzantineInputs[m.step], step: m.step, rank: 1, order: 1, context: true})
		}
	}
	if !w.s.isMissing() || key == 0 {
		return
	}
	var sent, arrived []mark
	for _, m := range w.t.marks {
		switch {
		case m.op != i || !m.carriesOp || m.at > w.s.at:
		case m.what == markSent && m.peer == key:
			sent = append(sent, m)
		case m.what == markReceived && m.host == key:
			arrived = append(arrived, m)
		}
	}
	holders := map[sim.HostID]bool{}
	for _, a := range w.t.applied {
		if a.id == w.s.ops[i].id && w.t.timeOf(a.step) <= w.s.at {
			holders[sim.HostID(w.t.steps[a.step].host)] = true
		}
	}
	l := Line{At: w.s.at, Host: key, step: -1}
	switch {
	case holders[key] && w.addLossAtRestart(i, key):
		return
	case key == author && len(sent) == 0: // nobody had to send it
		return
	case len(sent) == 0:
		w.markFirstDrop(i)
		l.Text = fmt.Sprintf("has not been sent %s, although %s applied it", w.opName(i), plural.Count(len(holders), "host"))
	case len(arrived) == 0:
		l.Text = fmt.Sprintf("has not received %s: no packet with it has arrived (%d sent from %s on)", w.opName(i), len(sent), clock(sent[0].at))
	default:
		l.rank = 1
		l.Text = fmt.Sprintf("has been sent %s %s, and %d arrived; %s applied it",
			w.opName(i), plural.Count(len(sent), "time"), len(arrived), plural.Count(len(holders), "host"))
	}
	w.add(l)
}

// lastApplication reports whether a host had applied an operation by a time. It also returns the host's first restart
// between the last application and that time, or nil.
func (w *storyBuilder) lastApplication(i int, h sim.HostID, by time.Duration) (applied bool, restart *mark) {
	last := int32(-1)
	for _, a := range w.t.applied {
		if a.id == w.s.ops[i].id && sim.HostID(w.t.steps[a.step].host) == h && w.t.timeOf(a.step) <= by {
			last = a.step
		}
	}
	return last >= 0, w.firstMark(func(m *mark) bool { return m.what == markBoot && m.host == h && m.step > last && m.at <= by })
}

// addLossAtRestart says how a host came to lack an operation that it had applied. It reports whether a restart explains that.
func (w *storyBuilder) addLossAtRestart(i int, h sim.HostID) bool {
	_, boot := w.lastApplication(i, h, w.s.at)
	if boot == nil {
		return false
	}
	text := fmt.Sprintf("restarts without %s, which it had applied", w.opName(i))
	if m := w.firstMark(func(m *mark) bool { return m.what == "buffered" && m.op == i && m.host == h && m.step >= boot.step }); m != nil {
		text = fmt.Sprintf("restarts, and never applies %s again: it buffers it %s", w.opName(i), w.describeAwaited(i, m.step))
	}
	if w.s.lostWrite { // and not the request, which the violation names
		w.wrong = boot.step
	}
	w.add(Line{At: boot.at, Host: h, Text: text, step: boot.step, rank: 1, order: 1})
	return true
}

// markFirstDrop marks the first host that received the operation and neither applied, refused nor buffered it.
func (w *storyBuilder) markFirstDrop(i int) {
	kept := map[sim.HostID]bool{}
	for _, m := range w.t.marks {
		if m.op == i && (m.what == "applied" || m.what == "refused" || m.what == "buffered") {
			kept[m.host] = true
		}
	}
	if m := w.firstMark(func(m *mark) bool {
		return m.what == markReceived && m.op == i && m.carriesOp && !kept[m.host] && m.at <= w.s.at
	}); m != nil && w.wrong < 0 {
		w.wrong = m.step
		w.addPath(i, m.host, m.at)
	}
}
