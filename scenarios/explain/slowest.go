package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// This file explains a failed bound on a delay by the work that took longest. No step of that story is marked as wrong, since
// the bound is the scenario's own.

// awaitsDurability reports whether the slowest work is a write's wait for other hosts to store it.
func (s *subject) awaitsDurability() bool {
	return slices.Contains([]string{"time to durable", "time of durable writes"}, s.slowest.Measure)
}

// awaitsDelivery reports whether the slowest work is an operation's way to the first host.
func (s *subject) awaitsDelivery() bool {
	return len(s.ops) > 0 && (s.slowest.Measure == "delivery" || s.slowest.Measure == "time to converge")
}

// awaitsSpread reports whether the slowest work is an operation's way to a share of all hosts.
func (s *subject) awaitsSpread() bool {
	return len(s.ops) > 0 && strings.HasSuffix(s.slowest.Measure, "% of hosts")
}

// watchSlowest chooses what the second run records about the slowest work.
func (s *subject) watchSlowest(t *trace) {
	s.watch = s.hosts[0]
	r := t.request(s.requestHost, s.request)
	if s.awaitsDurability() && r != nil && r.accepted > 0 && s.index(r.op) == 0 {
		s.slowWrite = &slowWrite{clientRequest: *r, deadline: time.Duration(s.slowest.End)}
	}
}

// addSlowest adds the course of the slowest work, and says where most of its time went.
func (w *storyBuilder) addSlowest() {
	s := w.s
	w.involve(s.hosts[0])
	w.addRequest()
	w.addWaitForHost()
	switch {
	case s.privateTask:
		w.addPrivateTask()
	case s.slowWrite != nil:
		w.addStorage()
	case s.awaitsDelivery():
		w.addArrival(s.hosts[0])
	case s.awaitsSpread():
		w.addArrival(s.lastReached(w.t))
	case len(s.ops) > 0 && s.isAboutTask():
		w.addOperations()
		w.addWorkers()
	case len(s.ops) > 0:
		w.addAuthor(0)
	}
	if s.awaitsDelivery() || s.awaitsSpread() { // the author's replies do not bear on it
		w.lines = slices.DeleteFunc(w.lines, func(l Line) bool { return l.order == 3 })
	}
	w.lines = slices.DeleteFunc(w.lines, func(l Line) bool { return l.At > w.until()+maxStepTime })
	w.addEnds()
	w.concludeSlowest()
}

// maxStepTime is how long after a step's input its effects are still taken to belong to that moment.
const maxStepTime = 5 * time.Millisecond

// addWaitForHost adds the time for which the request waited until its host took it.
func (w *storyBuilder) addWaitForHost() {
	r := w.t.request(w.s.requestHost, w.s.request)
	if r != nil && r.waited > maxStepTime {
		text := "is sent the request by its client, but is busy, frozen or asleep"
		w.add(Line{At: w.t.timeOf(r.step) - r.waited, Host: r.host, Text: text, step: -1, order: -1})
	}
}

// addArrival adds the way of the first operation to a host, or what became of the attempts to send it there.
func (w *storyBuilder) addArrival(h sim.HostID) {
	author := w.addAuthor(0)
	if h != 0 && h != author {
		w.addPath(0, h, w.s.at)
	}
	if w.s.slowest.Cause == "" || !w.s.awaitsDelivery() {
		return
	}
	sent := 0
	for _, m := range w.t.marks {
		if m.op == 0 && m.what == markSent && m.peer == h && m.carriesOp {
			sent++
		}
	}
	text := fmt.Sprintf("lacks %s, which it was sent %s; %s", w.opName(0), plural.Count(sent, "time"), w.describeLinks(h, w.s.at))
	w.add(Line{At: w.s.at, Host: h, Text: text, step: -1, order: 4})
}

// lastReached returns the host at which the first operation arrived last within the slowest work, or 0.
func (s *subject) lastReached(t *trace) (last sim.HostID) {
	seen := map[sim.HostID]bool{}
	for _, a := range t.applied {
		h := t.hostOf(a.step)
		if a.id == s.ops[0].id && !seen[h] && t.timeOf(a.step) <= time.Duration(s.slowest.End) {
			seen[h], last = true, h
		}
	}
	return last
}

// addStorage adds how a write reached the hosts that had to store it.
func (w *storyBuilder) addStorage() {
	author := w.addAuthor(0)
	asked, waves := w.receiptRequests(author)
	w.addReceiptRequests(author, waves)
	slices.SortStableFunc(asked, func(a, b receiptRequest) int { return cmp.Compare(a.at[stageReturned], b.at[stageReturned]) })
	for i := range asked[:min(w.quorum()+1, len(asked))] {
		w.addReceiptProgress(author, &asked[i], stages)
	}
	for _, r := range w.t.rounds.all {
		if r.has(w.s.ops[0].bytes) {
			text := fmt.Sprintf("asks %s to store %s, with an answer from %s", listed(r.asked), w.opName(0), listed(r.answered))
			w.add(Line{At: r.at, Host: author, Text: text, step: r.step, rank: 1, order: 2})
		}
	}
}

// addEnds adds the beginning and the end of the slowest work, where the story has no other line for them.
func (w *storyBuilder) addEnds() {
	work, host := w.s.slowest, w.s.hosts[0]
	begin, end := time.Duration(work.Begin), time.Duration(work.End)
	hasLine := func(at time.Duration) bool {
		return slices.ContainsFunc(w.lines, func(l Line) bool { return (l.At - at).Abs() <= maxStepTime })
	}
	switch {
	case work.Measure == "time to converge":
		w.add(Line{At: begin, Text: "has no new fault from here on", step: -1, order: -1})
	case len(w.lines) == 0:
		w.add(Line{At: begin, Host: host, Text: "begins the wait that " + work.Measure + " measures", step: -1, order: -1})
	}
	if work.Cause == "" && !hasLine(end) {
		w.add(Line{At: end, Host: host, Text: "ends the wait that " + work.Measure + " measures", step: -1, order: 4})
	}
}

// concludeSlowest says which work the story follows, and between which of its lines most time passed.
func (w *storyBuilder) concludeSlowest() {
	work := w.s.slowest
	begin, end := time.Duration(work.Begin), time.Duration(work.End)
	what := w.x.hosts.name(w.s.hosts[0])
	if len(w.s.ops) > 0 {
		what = w.opName(0) + " at " + what
	}
	what = work.Measure + ", " + what
	if work.Cause != "" {
		w.conclude("slowest", "%s: it began at %s and did not finish (%s)", what, clock(begin), work.Cause)
		return
	}
	w.conclude("slowest", "%s: %s, from %s to %s", what, results.Span(work.End-work.Begin), clock(begin), clock(end))
	times := []time.Duration{begin, end}
	for _, l := range w.lines {
		times = append(times, min(max(l.At, begin), end))
	}
	slices.Sort(times)
	longest := 1
	for i := 2; i < len(times); i++ {
		if times[i]-times[i-1] > times[longest]-times[longest-1] {
			longest = i
		}
	}
	from, to := times[longest-1], times[longest]
	if to-from < end-begin-maxStepTime {
		w.conclude("slowest", "its longest part is the %s from %s to %s", results.Span(results.Seconds(to-from)), clock(from), clock(to))
	}
}
