package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The cause is one sentence that has only facts of the run. It is the first of these that exists: the end of the last link to a host that
// is left apart; the loss of an operation that cannot be had again; the parts of an unserved request's wait; the obstacle that takes
// most of a delay; the step that the story marks; the longest wait. If none exists, the report has no cause.

// delay is a critical path whose long waits are accounted for.
type delay struct {
	*criticalPath
	long  []accountedWait // the earliest first
	total time.Duration   // without the time of faults, if the deadline allows for that
	sums  []obstacle      // over all long waits, the longest first
}

// accountForDelay accounts for the waits of the violation's critical path. It returns nil if there is none.
func (w *storyBuilder) accountForDelay() *delay {
	p := w.findCriticalPath()
	if p == nil {
		return nil
	}
	d := &delay{criticalPath: p, total: p.length()}
	for _, x := range slices.Backward(p.waits) {
		if x.length() >= longWait {
			d.long = append(d.long, w.account(x))
		}
	}
	for _, a := range d.long {
		for _, o := range a.obstacles {
			d.add(o, isScripted(w.s.checker) || w.unserved != nil)
		}
	}
	slices.SortStableFunc(d.sums, func(a, b obstacle) int { return cmp.Compare(b.times.length(), a.times.length()) })
	return d
}

// add adds an obstacle to the sums. A checker's deadline allows for faults, so only a scenario's own bound can fail by one.
// The wait of an unserved request is accounted for as a whole.
func (d *delay) add(o obstacle, faultsCount bool) {
	if o.kind == byFault && !faultsCount {
		d.total -= o.times.length()
		return
	}
	i := slices.IndexFunc(d.sums, func(sum obstacle) bool { return sum.text == o.text })
	if i < 0 {
		d.sums = append(d.sums, o)
		return
	}
	d.sums[i].times = slices.Concat(d.sums[i].times, o.times).merged()
}

// mainObstacle returns the fault, link or backlog that takes most of the delay, if together they take half of it. Otherwise it returns nil:
// the hosts could have got on.
func (d *delay) mainObstacle() (main *obstacle) {
	if d == nil {
		return nil
	}
	var heldUp time.Duration
	for i := range d.sums {
		if o := &d.sums[i]; o.kind <= byBacklog {
			heldUp += o.times.length()
			main = cmp.Or(main, o)
		}
	}
	if 2*heldUp < d.total {
		return nil
	}
	return main
}

// isCongested reports whether a full link or a backlog explains the delay, so that no host left anything undone.
func (d *delay) isCongested() bool {
	main := d.mainObstacle()
	return main != nil && main.kind != byFault
}

// longestWith returns the wait that an obstacle holds up for longest.
func (d *delay) longestWith(text string) *accountedWait {
	share := func(a accountedWait) time.Duration {
		o, _ := firstMatch(a.obstacles, func(o obstacle) bool { return o.text == text })
		return o.times.length()
	}
	longest := slices.MaxFunc(d.long, func(a, b accountedWait) int { return cmp.Compare(share(a), share(b)) })
	return &longest
}

// addDelay adds the account of each long wait, the step that ends it, and the load of each link that holds up a tenth of the delay.
func (w *storyBuilder) addDelay() {
	for i := range w.delay.long {
		a := &w.delay.long[i]
		w.concludeWait(a)
		w.addEndOfWait(a.wait)
	}
	shown := map[linkload.Link]bool{}
	for i, o := range w.delay.sums {
		if o.kind == byBacklog && i == 0 { // it shows that the sender's link was not the limit
			o.link = linkload.Link{Host: w.delay.longestWith(o.text).from, Direction: linkload.Up}
		}
		if o.link.Host != 0 && !shown[o.link] && 10*o.times.length() >= w.delay.total {
			shown[o.link] = true
			w.concludeLink(w.usageIn(o.link, o.times))
		}
	}
}

// addEndOfWait adds the step that ends a wait, unless the story has it.
func (w *storyBuilder) addEndOfWait(x wait) {
	if x.step < 0 {
		return
	}
	host := w.t.hostOf(x.step)
	w.involve(host)
	if i := slices.IndexFunc(w.lines, func(l Line) bool { return l.step == x.step && l.Host == host }); i >= 0 {
		w.lines[i].rank = 0
		return
	}
	l := Line{At: x.end, Host: host, Text: "handles " + w.describeInput(x.step), step: x.step, order: 2, context: true}
	if x.kind == waitUnsent || x.kind == waitUnasked {
		l.Text = fmt.Sprintf("sends %s to %s after a wait of %s, while handling %s", shortID(x.op), w.peer(x.to), span(x.length()), w.describeInput(x.step))
	}
	if from := w.t.steps[x.step].from; from >= 0 {
		l.From = []sim.HostID{w.t.hostOf(from)}
		w.involve(l.From[0])
	}
	w.add(l)
}

// nameCause sets the cause, if the story has none yet.
func (w *storyBuilder) nameCause() {
	marked, isMarked := firstMatch(w.lines, func(l Line) bool { return l.Wrong || l.Lacks })
	isLateArrival := !marked.Lacks && w.delay != nil && len(w.delay.sums) > 0 && !w.s.isMissing()
	switch main := w.delay.mainObstacle(); {
	case w.cause != "" || w.x.opts.Parted != nil:
	case w.unserved != nil:
		w.blameWaitOfRequest()
	case main != nil:
		w.blameObstacle(main)
	case marked.isGuess:
	case isMarked && !isLateArrival:
		w.blameLine(&marked)
	case w.delay != nil && len(w.delay.sums) > 0:
		o := &w.delay.sums[0]
		a := w.delay.longestWith(o.text)
		w.cause = fmt.Sprintf("for %s, the longest part of the delay, %s, held up by %s", span(o.times.length()), w.describeWait(a.wait), o.text)
		w.markEndOfWait(a.wait)
	}
}

// blameObstacle names what takes most of the delay as the cause.
func (w *storyBuilder) blameObstacle(o *obstacle) {
	a := w.delay.longestWith(o.text)
	what := "the request"
	switch ancestor := w.delay.ancestor; {
	case ancestor != op.ID{}:
		what = fmt.Sprintf("%s buffers %s until it has the ancestor %s, which", w.peer(w.s.hosts[0]), w.opName(0), w.introduce(ancestor))
	case len(w.s.ops) > 0:
		what = w.opName(0)
	}
	behind := o.text
	switch {
	case o.kind == byLink:
		behind += " " + w.summarize(w.usageIn(o.link, o.times))
		if a.backlog != nil {
			behind += "; ahead of it is " + a.backlog.describe(false)
		}
	case o.kind == bySendBuffers:
		behind += " " + w.summarizeSendBuffers(a.wait) + "; ahead of it is " + a.backlog.describe(true)
	case o.kind == byBacklog:
		behind = a.backlog.describe(true)
	}
	howLong := span(o.times.length())
	if whole := span(w.delay.length()); whole != howLong {
		howLong += " of " + whole
	}
	w.cause = joinClauses(fmt.Sprintf("%s is held up for %s by %s", what, howLong, behind), w.t.describeFullQueue(a.wait))
	if o.kind != byFault {
		w.markEndOfWait(a.wait)
	}
}

// markEndOfWait marks the step that ends a wait. A scenario's own bound makes no step wrong.
func (w *storyBuilder) markEndOfWait(x wait) {
	if x.step >= 0 && w.s.slowest == nil {
		w.markRoot(func(l *Line) bool { return l.step == x.step && l.Host == w.t.hostOf(x.step) }, "the end of the longest wait")
	}
}

// markRoot moves the story's mark to the first line that passes a test, and gives it a name.
func (w *storyBuilder) markRoot(is func(*Line) bool, name string) {
	root := slices.IndexFunc(w.lines, func(l Line) bool { return is(&l) })
	if root < 0 {
		return
	}
	for i := range w.lines {
		w.lines[i].Wrong, w.lines[i].Lacks = i == root, false
	}
	w.lines[root].rank = 0
	w.root, w.rootName = w.lines[root].step, name
}

// blameLine names the marked line as the cause.
func (w *storyBuilder) blameLine(l *Line) {
	mark, text := "the first wrong step", l.Text
	if l.Lacks {
		mark = "the first thing missing"
	}
	if request := w.t.request(w.s.requestHost, w.s.request); request != nil && requestName(request.body) != "" {
		text = strings.Replace(text, "replies to the client:", "replies to the request "+requestName(request.body)+":", 1)
	}
	w.cause = strings.TrimSpace(fmt.Sprintf("%s is at %s: %s %s %s", mark, clock(l.At), w.x.hosts.name(l.Host), text, l.byzantineMark()))
}
