package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// This file says where the time of a wait went. Each moment counts for the first obstacle that applies: a host that is down, a fault,
// a full link, a backlog in send buffers or on its way, and the lack of a connection. What is left is reported as such, with the input that ended it, since the
// facts do not say why a node chose to wait.

// longWait is the length from which a wait is accounted for.
const longWait = 2 * time.Second

// obstacleKind is something that can hold up a wait.
type obstacleKind uint8

const (
	byFault obstacleKind = iota // or by a host that is down
	byLink
	bySendBuffers
	byBacklog
	byDisconnection
	byNothingKnown
)

// obstacle is what holds up a wait at some times.
type obstacle struct {
	kind  obstacleKind
	text  string // equal for the same obstacle in different waits
	times intervals
	link  linkload.Link // of byLink and bySendBuffers
}

// accountedWait is a wait whose time is divided among obstacles.
type accountedWait struct {
	wait
	obstacles []obstacle // the longest first; their times do not overlap
	backlog   *backlog   // may be nil
}

// account divides the time of a wait.
func (w *storyBuilder) account(x wait) accountedWait {
	a := accountedWait{wait: x, backlog: w.findBacklog(x)}
	candidates := append(w.findStops(x), w.findFullLinks(x)...)
	if a.backlog != nil {
		candidates = append(candidates, w.findSendBuffers(x), obstacle{kind: byBacklog, text: "the backlog", times: a.backlog.moving})
	}
	rest := intervals{x.interval}
	if x.needsConnection() {
		apart := rest.without(w.t.connected(x.from, x.to))
		candidates = append(candidates, obstacle{kind: byDisconnection, text: "the lack of a connection" + w.describeDisconnection(x, apart), times: apart})
	}
	candidates = append(candidates, obstacle{kind: byNothingKnown, text: w.describeRest(x), times: rest})
	for _, o := range candidates {
		after := rest.without(o.times)
		o.times, rest = rest.without(after), after
		if same := slices.IndexFunc(a.obstacles, func(other obstacle) bool { return other.text == o.text }); same >= 0 {
			a.obstacles[same].times = append(a.obstacles[same].times, o.times...).merged()
		} else if len(o.times) > 0 {
			a.obstacles = append(a.obstacles, o)
		}
	}
	slices.SortStableFunc(a.obstacles, func(p, q obstacle) int { return cmp.Compare(q.times.length(), p.times.length()) })
	return a
}

// usesNetwork reports whether the wait ends with a packet.
func (x wait) usesNetwork() bool { return x.kind <= waitUnreached }

func (x wait) needsConnection() bool {
	sendsLater := x.usesNetwork() && x.kind != waitTransit || x.kind == waitUnanswered
	return sendsLater && x.from != 0 && x.to != 0
}

// findStops returns the downtime of the wait's hosts, and the faults that can hold it up.
func (w *storyBuilder) findStops(x wait) (stops []obstacle) {
	for _, h := range []sim.HostID{x.from, x.to} {
		if h != 0 {
			stops = append(stops, obstacle{kind: byFault, text: hostName(h) + " being down", times: w.t.downtime(h)})
		}
	}
	if x.kind == waitUnasked && x.to == 0 {
		stops = append(stops, w.findAskedDown(x))
	}
	for i := range w.x.rec.Faults {
		f := &w.x.rec.Faults[i]
		if !x.isHeldUpBy(f) {
			continue
		}
		window := interval{time.Duration(f.Begin), time.Duration(f.End)}
		if slices.ContainsFunc(f.Args, func(arg results.Setting) bool { return arg.Name == results.LastingArg }) {
			window.end = never
		}
		stops = append(stops, obstacle{kind: byFault, text: "the fault " + f.Kind, times: intervals{window}})
	}
	return stops
}

// findAskedDown returns the times at which all hosts are down to which the author ever sends a write that does not become durable.
func (w *storyBuilder) findAskedDown(x wait) obstacle {
	asked := map[sim.HostID]bool{}
	for _, m := range w.t.marks {
		if m.op == 0 && m.what == markSent && m.host == x.from && m.asksToStore() {
			asked[m.peer] = true
		}
	}
	whole := intervals{x.interval}
	o := obstacle{kind: byFault, text: listed(sortedHosts(asked)) + " being down"}
	if len(asked) > 0 {
		o.times = whole
	}
	for h := range asked {
		o.times = o.times.without(whole.without(w.t.downtime(h)))
	}
	return o
}

// isHeldUpBy reports whether a fault is of a kind that delays the wait, and applies to its hosts.
func (x wait) isHeldUpBy(f *results.Fault) bool {
	hostsOf := func(name string) (set netsim.HostSet) {
		if arg, found := firstMatch(f.Args, func(arg results.Setting) bool { return arg.Name == name }); found {
			set, _ = netsim.ParseHosts(arg.Value) // what is no list of hosts names none
		}
		return set
	}
	hosts, from, to := hostsOf("hosts"), hostsOf("from"), hostsOf("to")
	onEither := hosts.Has(x.from) || hosts.Has(x.to)
	between := from.Has(x.from) && to.Has(x.to) || from.Has(x.to) && to.Has(x.from)
	switch f.Kind {
	case "frozen-tab", "sleep":
		return onEither
	case "stalled-disk":
		return x.kind == waitDisk && onEither || x.kind == waitUnanswered && hosts.Has(x.from)
	case "hidden-tab":
		return x.kind == waitIdle && onEither
	case "offline":
		return x.usesNetwork() && (from.Has(x.from) || from.Has(x.to))
	case "partition", "partial-partition", "one-way-cut", "hold", "nat-rebinding":
		return x.usesNetwork() && (onEither || between)
	}
	return false
}

// describeDisconnection says how the last connection of a wait's hosts ended before the longest time that they were apart.
func (w *storyBuilder) describeDisconnection(x wait, apart intervals) string {
	if len(apart) == 0 {
		return ""
	}
	longest := slices.MaxFunc(apart, func(a, b interval) int { return cmp.Compare(a.length(), b.length()) })
	var last *connection
	for _, c := range w.t.connections {
		endedBefore := c.host == x.from && c.peer == x.to && c.open.begin != never && c.open.end <= longest.begin
		if endedBefore && (last == nil || c.open.end > last.open.end) {
			last = c
		}
	}
	if last == nil {
		return fmt.Sprintf(" (hosts %d and %d have had none yet)", x.from, x.to)
	}
	how := w.describeEnd(last)
	if lost, found := w.disconnectOf(last); found {
		how = fmt.Sprintf("loses its connection to %s, because %v", w.peer(last.peer), lost)
	}
	return fmt.Sprintf(" (at %s host %d %s)", clock(last.open.end), last.host, how)
}

// describeRest words the time of a wait in which no obstacle is known.
func (w *storyBuilder) describeRest(x wait) string {
	switch {
	case x.kind == waitTransit:
		return w.describeTransit(x)
	case x.kind == waitDisk:
		return "the disk"
	case x.kind == waitJob:
		return "the job"
	case x.kind == waitUnanswered:
		return "no known obstacle at " + w.peer(x.from)
	case x.step < 0:
		return "no known obstacle"
	}
	return "no known obstacle (the wait ends with " + w.describeInput(x.step) + ")"
}

// describeWait says what is waited for.
func (w *storyBuilder) describeWait(x wait) string {
	what := "a packet"
	if x.step >= 0 && w.frameKind(x.step) != "" {
		what = "a " + w.frameKind(x.step) + " frame"
	}
	if i := w.s.index(x.op); i >= 0 {
		what = cmp.Or(w.s.ops[i].role, "operation") + " " + shortID(x.op)
	} else if x.op != [32]byte{} {
		what = "ancestor " + shortID(x.op)
	}
	from, to := w.peer(x.from), w.peer(x.to)
	switch {
	case x.kind == waitUnsent:
		return fmt.Sprintf("%s has %s, and has not yet sent the copy that reaches %s", from, what, to)
	case x.kind == waitTransit:
		return fmt.Sprintf("%s is on its way from %s to %s", what, from, to)
	case x.kind == waitLacking && x.from == 0:
		return fmt.Sprintf("%s lacks %s, which no honest host holds", to, what)
	case x.kind == waitLacking:
		return fmt.Sprintf("%s lacks %s, which %s holds", to, what, from)
	case x.kind == waitUnasked && x.to == 0:
		return fmt.Sprintf("%s waits for others to store %s", from, what)
	case x.kind == waitUnasked:
		return fmt.Sprintf("%s has saved %s, and has not yet sent the request to store it that %s answers", from, what, to)
	case x.kind >= waitUndelivered && x.kind <= waitUnrequested:
		return w.describeWaitOfRequest(x)
	case x.kind == waitDisk:
		return from + " waits for its disk"
	case x.kind == waitJob:
		return from + " runs a job"
	}
	return from + " has not begun the exchange that ends the delay"
}

// concludeWait adds the account of a wait. Obstacles with less than a fiftieth of it are left out.
func (w *storyBuilder) concludeWait(a *accountedWait) {
	var parts []string
	for _, o := range a.obstacles {
		if 50*o.times.length() >= a.length() {
			parts = append(parts, span(o.times.length())+" by "+o.text)
		}
	}
	clauses := []string{w.describeWait(a.wait), "held up " + strings.Join(parts, ", ")}
	if a.backlog != nil {
		clauses = append(clauses, "ahead of it is "+a.backlog.describe(true))
	}
	clauses = append(clauses, w.t.describeFullQueue(a.wait), w.describeLostCopies(a.wait))
	w.conclude("wait", "%s from %s: %s", span(a.length()), clock(a.begin), joinClauses(clauses...))
}

func joinClauses(clauses ...string) string {
	return strings.Join(slices.DeleteFunc(clauses, func(c string) bool { return c == "" }), "; ")
}

// describeLostCopies counts the copies of a wait's operation that were sent to its receiver meanwhile and never arrived, and says why the
// last did not. It returns "" if there are none.
func (w *storyBuilder) describeLostCopies(x wait) string {
	i := w.s.index(x.op)
	var lost []mark
	for _, m := range w.t.marks {
		isCopy := i >= 0 && m.op == i && m.what == markSent && m.carriesOp && m.peer == x.to
		if isCopy && !m.delivered && x.begin <= m.at && m.at < x.end {
			lost = append(lost, m)
		}
	}
	if len(lost) == 0 {
		return ""
	}
	text := fmt.Sprintf("%d of the copies sent to host %d meanwhile never arrived", len(lost), x.to)
	last := lost[len(lost)-1]
	for _, m := range slices.Backward(w.messagesAt(last.host, last.peer, last.at)) {
		if m.Loss != nil {
			return fmt.Sprintf("%s (the last was %v)", text, m.Loss)
		}
	}
	return text
}

// messagesAt returns the messages that one host sent to another in the step of some send, if the links were recorded.
func (w *storyBuilder) messagesAt(from, to sim.HostID, sent time.Duration) []linkload.Message {
	if w.x.links == nil {
		return nil
	}
	return w.x.links.Messages(from, to, sent-maxStepTime, sent+maxStepTime)
}

// describeTransit says where the packet of a wait spent its time, if the links were recorded.
func (w *storyBuilder) describeTransit(x wait) string {
	const plain = "the network"
	messages := w.messagesAt(x.from, x.to, time.Duration(w.t.steps[x.step].sent))
	messages = slices.DeleteFunc(messages, func(m linkload.Message) bool { return m.Arrived == 0 || m.Arrived > x.end })
	if len(messages) == 0 {
		return plain
	}
	m := slices.MaxFunc(messages, func(a, b linkload.Message) int { return cmp.Compare(a.Arrived, b.Arrived) })
	switch {
	case m.Retransmissions > 0:
		return plain + " (" + plural.Count(m.Retransmissions, "retransmission") + ")"
	case 2*m.InSendBuffer > x.length():
		return "the send buffer of its connection"
	}
	return plain
}
