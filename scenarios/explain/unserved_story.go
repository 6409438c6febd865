package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// waitsForPeer reports whether the story is that of a request which a peer does not serve.
func (w *storyBuilder) waitsForPeer() bool {
	return w.unserved != nil && (len(w.unserved.unanswered) > 0 || w.unserved.unreached != 0)
}

// addUnserved adds the request, the course of its task, and the questions that stay unanswered. It marks the last step of the longest.
func (w *storyBuilder) addUnserved() {
	const maxExchanges = 3
	u, p := w.s.unserved, w.unserved
	w.addClientRequest(u.host, u.id)
	if w.s.privateTask {
		w.addPrivateTask()
	}
	if !u.isOpen {
		text := "gives up the request, while handling " + w.describeInput(u.last)
		w.lines = slices.DeleteFunc(w.lines, func(l Line) bool { return l.step == u.last })
		w.add(Line{At: u.end, Host: u.host, Text: text, step: u.last, order: 3})
	}
	longest := slices.SortedStableFunc(slices.Values(p.unanswered), func(a, b *exchange) int {
		return cmp.Compare(b.endIn(u)-b.first().sent, a.endIn(u)-a.first().sent)
	})
	w.wrong, w.missing = u.step, true
	for i, e := range longest[:min(maxExchanges, len(longest))] {
		w.addUnanswered(e)
		if last := &w.lines[len(w.lines)-1]; i == 0 {
			last.Wrong, last.Lacks, w.wrong = true, true, last.step
		}
	}
	if p.unreached != 0 {
		w.addFailedDials(p.unreached)
	}
	w.concludeExchanges()
}

// addUnanswered adds an unanswered question, its arrival, and an answer that does not arrive.
func (w *storyBuilder) addUnanswered(e *exchange) {
	first, received, end := e.first(), e.received(), e.endIn(w.s.unserved)
	host, peer := first.from, first.to
	w.involve(peer)
	sends := Line{At: first.sent, Host: host, Text: fmt.Sprintf("sends %s to %s", first.name, w.peer(peer)), step: first.sentIn, order: 3}
	if len(e.questions) > 1 {
		sends.Text += fmt.Sprintf(", for the first of %d times", len(e.questions))
	}
	if received == nil || received.arrived > end {
		sends.Text += "; it has not arrived by " + clock(end) + w.describeWhyLost(first.exchangedPacket)
		w.add(sends)
		return
	}
	w.add(sends)
	receives := Line{At: received.arrived, Host: peer, From: []sim.HostID{host}, Text: "receives " + first.name, step: received.arrivedIn, order: 3}
	if len(e.answers) == 0 || e.answers[0].sent > end {
		receives.Text += ", and has sent no answer by " + clock(end)
		w.add(receives)
		return
	}
	w.add(receives)
	a := e.answers[0]
	w.add(Line{At: a.sent, Host: peer, Text: "answers; that has not arrived by " + clock(end) + w.describeWhyLost(a.exchangedPacket), step: a.sentIn, order: 4})
}

// describeWhyLost says in parentheses why a packet was lost, or returns "" if the links' record does not say that it was.
func (w *storyBuilder) describeWhyLost(p *exchangedPacket) string {
	m, found := firstMatch(w.messagesAt(p.from, p.to, p.sent), func(m linkload.Message) bool { return m.Serial == p.serial })
	if !found || m.Loss == nil {
		return ""
	}
	return fmt.Sprintf(" (it was %v)", m.Loss)
}

// addFailedDials adds and marks the first dial to a peer that fails during the wait.
func (w *storyBuilder) addFailedDials(peer sim.HostID) {
	u := w.s.unserved
	failed := slices.DeleteFunc(slices.Clone(w.t.connections), func(c *connection) bool {
		return c.host != u.host || c.peer != peer || c.open.begin != never || c.endStep < u.step || c.open.end > u.end
	})
	w.involve(peer)
	w.wrong = failed[0].endStep
	text := fmt.Sprintf("fails to connect to %s (%s during the request)", w.peer(peer), plural.Count(len(failed), "time"))
	w.add(Line{At: failed[0].open.end, Host: u.host, Text: text, Wrong: true, Lacks: true, step: w.wrong, order: 2})
}

// concludeExchanges counts, for each peer, the request's questions and the answers that arrive in time.
func (w *storyBuilder) concludeExchanges() {
	const maxPeers = 6
	peers, asked, answered := map[sim.HostID]bool{}, map[sim.HostID]int{}, map[sim.HostID]int{}
	for _, e := range slices.Concat(w.unserved.unanswered, w.unserved.others) {
		peer := e.first().to
		peers[peer] = true
		asked[peer]++
		if e.answerBefore(w.s.unserved.last) != nil {
			answered[peer]++
		}
	}
	var parts []string
	for _, peer := range sortedHosts(peers)[:min(maxPeers, len(peers))] {
		parts = append(parts, fmt.Sprintf("%d of %d from %s", answered[peer], asked[peer], w.peer(peer)))
	}
	if len(peers) > maxPeers {
		parts = append(parts, "…")
	}
	if len(parts) > 0 {
		w.conclude("asked", "answers to the request's frames that arrive in time, refusals included: %s", strings.Join(parts, ", "))
	}
}

// blameWaitOfRequest names as the cause the largest parts of the unserved request's wait.
func (w *storyBuilder) blameWaitOfRequest() {
	const maxParts = 3
	u := w.s.unserved
	outcome := "fails"
	if u.isOpen {
		outcome = "has not ended"
	}
	var parts []string
	for _, o := range w.delay.sums[:min(maxParts, len(w.delay.sums))] {
		if 20*o.times.length() >= u.length() {
			parts = append(parts, "for "+span(o.times.length())+", "+w.describePart(o))
		}
	}
	if len(parts) == 0 {
		parts = []string{"none of its waits is long"}
	}
	if silent := w.otherSilentPeers(); len(silent) > 0 {
		parts = append(parts, "no answer arrives from "+listed(silent)+" either")
	}
	request := strings.TrimSpace("the request " + requestName(u.body))
	w.cause = fmt.Sprintf("%s at %s %s after %s: %s", request, hostName(u.host), outcome, span(u.length()), strings.Join(parts, "; "))
}

// otherSilentPeers returns the peers off the critical path that were asked long before the end, and of which no answer arrives at all.
func (w *storyBuilder) otherSilentPeers() []sim.HostID {
	u, silent := w.s.unserved, map[sim.HostID]bool{}
	for _, e := range w.unserved.others {
		if e.endIn(u)-e.first().sent >= longWait {
			silent[e.first().to] = true
		}
	}
	for _, e := range slices.Concat(w.unserved.unanswered, w.unserved.others) {
		if e.answerBefore(u.last) != nil || slices.Contains(w.unserved.unanswered, e) {
			delete(silent, e.first().to)
		}
	}
	return sortedHosts(silent)
}

// describePart says what is waited for while an obstacle holds up the request.
func (w *storyBuilder) describePart(o obstacle) string {
	x := w.delay.longestWith(o.text).wait
	switch {
	case o.kind == byLink:
		return "its frames are held up by " + o.text + " " + w.summarize(w.usageIn(o.link, o.times))
	case o.kind == byNothingKnown && x.kind == waitUnanswered:
		return w.describeWait(x) + w.describeIdleUplink(x.from, o.times)
	case o.kind == byNothingKnown && x.kind == waitUnrequested:
		return w.describeWait(x)
	}
	return w.describeWait(x) + ", held up by " + o.text
}

// describeIdleUplink says how busy an uplink is that is not full. It returns "" for one without a rate.
func (w *storyBuilder) describeIdleUplink(h sim.HostID, times intervals) string {
	u := w.usageIn(linkload.Link{Host: h, Direction: linkload.Up}, times)
	if u.Busy == 0 {
		return ""
	}
	return fmt.Sprintf(", although its uplink (%s) is busy for only %.0f %% of the time", linkload.FormatRate(u.Rates[0].Bits), 100*u.Busy)
}

// describeWaitOfRequest says what is waited for in a wait that only an unserved request has.
func (w *storyBuilder) describeWaitOfRequest(x wait) string {
	from, to := w.peer(x.from), w.peer(x.to)
	switch {
	case x.kind == waitUnreached:
		return fmt.Sprintf("%s asks %s nothing, and its dials there fail", from, to)
	case x.kind == waitUnrequested && len(w.unserved.unanswered)+len(w.unserved.others) == 0:
		return from + " is not seen to ask a peer for it"
	case x.kind == waitUnrequested:
		return from + " waits, with no question to a peer open for long"
	case x.kind == waitUnanswered:
		return fmt.Sprintf("%s has received %s and sends no answer", from, x.question)
	case x.from == w.s.unserved.host:
		return fmt.Sprintf("%s does not reach %s", x.question, to)
	}
	return fmt.Sprintf("the answer of %s to %s does not reach %s", from, x.question, to)
}
