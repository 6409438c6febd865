package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Line is one sentence of the story.
type Line struct {
	At    time.Duration
	Host  sim.HostID   // 0 is the world
	From  []sim.HostID // whose packets led to it
	Arrow *Arrow       // the packet from From, or its path through relays; nil if there is none
	Text  string
	Wrong bool // the first wrong step or, with Lacks, the last step before an omission
	Lacks bool // what should have followed came late or never
	End   bool // the violation; only what happened later follows it

	// Changed has the lines of an edit that ran in the step, each as FILE:LINE. See Options.ChangedLines.
	Changed []string

	step  int32
	rank  int // lines of higher rank are dropped first from a long story; rank 0 always stays
	order int // sort order among lines of the same time

	request   *clientRequest // that the line describes
	context   bool           // background that is never marked as the wrong step
	isLink    bool           // it only joins two steps of a causal chain, so a fuller line for its step replaces it
	isCrash   bool           // the line is about a crash, and its step is only the last one before that
	via       []sim.HostID   // the relays between From and Host
	byzantine string         // the Byzantine action that the host takes, or whose packet it receives
}

// Arrow is the way of a packet, or of an operation through relays, to the host of a line.
type Arrow struct {
	From     sim.HostID
	Sent     time.Duration // when the sender's step had used its CPU time
	Received time.Duration // when the receiver began to handle it
}

// faultWindow is a fault that affected the story.
type faultWindow struct {
	kind       string
	begin, end time.Duration
	text       string
}

// conclusion is a sentence that follows the story, and says how its lines relate.
type conclusion struct{ topic, text string }

// maxLines limits the length of a story, apart from the lines of addCause.
const maxLines = 12

// storyBuilder collects the lines of a story.
type storyBuilder struct {
	x     *explainer
	s     *subject
	t     *trace
	lines []Line
	hosts []sim.HostID // the hosts that take part
	wrong int32
	view  *mark // the reply that the violation is about, if that is a view

	missing bool // the wrong step is an omission: something should have followed it

	causes      int // lines that addCause added
	conclusions []conclusion

	waits    waitSummary
	loads    map[linkload.Link]linkLoad           // see loadOf
	messages map[[2]sim.HostID][]linkload.Message // by sender and receiver, as far as they were needed
	cause    string
	root     int32 // the step that is marked in place of the wrong one, if rootName is set
	rootName string
}

// buildStory describes how each operation of the violation got from its request to the failing host, what that host
// reported about it, which hosts crashed on the way, and the first wrong step.
func (x *explainer) buildStory(r *Report, s *subject, t *trace, wrong int32) {
	w := &storyBuilder{x: x, s: s, t: t, wrong: wrong, loads: map[linkload.Link]linkLoad{}, messages: map[[2]sim.HostID][]linkload.Message{}}
	w.waits = w.summarizeWaits()
	if s.slowest != nil {
		w.addSlowest()
		w.complete(r)
		return
	}
	if s.slowWrite != nil {
		w.addSlowWrite()
		w.complete(r)
		return
	}
	if len(s.hosts) > 0 {
		w.hosts = append(w.hosts, s.hosts[0])
	}
	if s.endsExternalRun() {
		w.addLastInputs()
		w.complete(r)
		return
	}
	if s.unserved != nil {
		w.addUnserved()
		if isScripted(s.checker) {
			w.addSteps()
		}
		w.complete(r)
		return
	}
	w.focusOnView()
	if w.wrong >= 0 && (len(s.ops) == 0 || s.privateTask) {
		w.addCausalChain(w.wrong)
	}
	isOmission := s.isMissing() || s.liveness
	if w.wrong < 0 && len(s.ops) > 0 && !isOmission { // it was signed at the time of the violation, so signing is the wrong step
		if a, ok := t.authored[s.ops[0].id]; ok && t.steps[a.step].at == int64(s.at) {
			w.wrong = a.step
		}
	}
	w.addRequest()
	w.addOperations()
	if w.view != nil || w.isDenied() {
		w.addChangeOfUser()
	}
	if s.dependsOnCheckpoints() && !w.hasOutsideCause() {
		w.addOtherOperations(r)
	}
	w.addMissedWrite()
	if w.view != nil && s.isStale() {
		w.addMissedOperation()
	} else if w.view != nil && w.addChangesSinceView() {
		w.wrong = -1
	} else if (s.isMissing() && w.wrong < 0 || s.isLate()) && !w.hasOutsideCause() && w.explainCatchUp() {
		w.missing = true
	} else if w.wrong >= 0 {
		w.markWrongStep()
	}
	if isScripted(s.checker) {
		w.addSteps()
	}
	w.complete(r)
}

// hasOutsideCause reports whether the story is that of a wait, whatever the operations say and whoever was asked for them.
func (w *storyBuilder) hasOutsideCause() bool {
	return w.s.unserved != nil || w.waits.main != nil && w.waits.main.end().kind != byFault
}

// addOperations adds the course of the violation's operations, or of its private task.
func (w *storyBuilder) addOperations() {
	for i := range w.s.ops {
		if i == 0 && w.s.privateTask {
			w.addPrivateTask()
		} else {
			w.addOperation(i)
		}
	}
}

// addOtherOperations adds the operations that decide what the host should have done.
func (w *storyBuilder) addOtherOperations(r *Report) {
	ops := decodeOperations(w.t, w.x.view)
	if w.s.dependsOnState() {
		w.addRightsChanges(ops)
	}
	if w.s.isAboutValue() {
		w.addCompetingWrites(ops, r.Differ)
	}
	w.addCheckpoints(ops)
	w.addErasures(ops)
}

// isAboutValue reports whether a host has or shows a wrong value.
func (s *subject) isAboutValue() bool {
	return isScripted(s.checker) || slices.Contains([]string{"convergence", "intent", "kept", "history", "linearizability"}, s.checker)
}

// dependsOnState reports whether other operations decide what the host should have shown, admitted or answered.
func (s *subject) dependsOnState() bool {
	return s.isAboutValue() || slices.Contains([]string{"policy", "agreement", "confidentiality", "agents"}, s.checker)
}

// complete adds the long waits, the cause, the attempts before an omission, a shrunk plan's requests, crashes, faults and Byzantine
// hosts, and stores the story in the report.
func (w *storyBuilder) complete(r *Report) {
	if w.s.parting != nil {
		w.addParting()
	}
	if w.s.delay != nil {
		w.addDelay()
	}
	if w.s.liveness && w.s.watch != 0 && !w.hasOutsideCause() {
		w.addAttempts()
		w.addFullQueues()
	}
	if len(w.s.facts) > 0 {
		w.blameFacts()
	}
	if w.x.shrunkFor != "" {
		w.addPlanRequests()
	}
	if w.x.shrunkFor != "" && !w.hasOutsideCause() {
		w.addEffectsOfWrites()
	}
	w.addCrashes()
	r.conclusions = w.conclusions
	r.legend = w.x.hosts.legend(netsim.Hosts(w.hosts...))
	r.shrinkable = w.x.shrunkFor == "" && len(w.x.plan.Scenario.Work) > 0 && !r.comparesBuilds && r.defect == nil
	w.addArrows()
	r.Story = w.finish(r)
	r.omission = w.s.liveness || w.s.isMissing() || w.s.isLate()
	r.faults, r.byzantine = w.faults(r), w.byzantineHosts(r.Story)
	r.Cause, r.rootName = w.cause, w.rootName
	if w.rootName != "" {
		w.wrong, w.missing = w.root, false
	}
	r.Past, r.missing = w.t.causalPast(w.wrong), w.missing
}

// addDelay adds the loss that began the delay, what the hosts have stated about it, and the cause if that establishes one.
func (w *storyBuilder) addDelay() {
	var loss string
	if l := w.s.delay.loss; l != nil {
		loss = w.addLoss(l)
	}
	if w.waits.main != nil {
		w.blameWaits(loss)
	} else if loss != "" {
		w.conclude("lost", "%s", loss)
	}
	w.addLostAncestor()
	w.concludeWaits()
	w.addLeaves()
}

// addArrows gives each line that names a sender the packet that its step received from there.
func (w *storyBuilder) addArrows() {
	for i := range w.lines {
		l := &w.lines[i]
		if len(l.From) == 0 || l.Arrow != nil || l.step < 0 {
			continue
		}
		p := &w.t.steps[l.step]
		isFromSender := p.from >= 0 && sim.HostID(w.t.steps[p.from].host) == l.From[0]
		if isFromSender && sim.HostID(p.host) == l.Host {
			l.Arrow = &Arrow{From: l.From[0], Sent: time.Duration(p.sent), Received: time.Duration(p.at)}
		}
	}
}

func (w *storyBuilder) add(l Line) { w.lines = append(w.lines, l) }

// addCause adds a line that neither is dropped from a long story nor displaces another.
func (w *storyBuilder) addCause(l Line) {
	w.add(l)
	w.causes++
}

func (w *storyBuilder) conclude(topic, format string, args ...any) {
	w.conclusions = append(w.conclusions, conclusion{topic, fmt.Sprintf(format, args...)})
}

func (w *storyBuilder) involve(h sim.HostID) {
	if h != 0 && !slices.Contains(w.hosts, h) {
		w.hosts = append(w.hosts, h)
	}
}

// opName names the i-th operation in a sentence.
func (w *storyBuilder) opName(i int) string {
	o := &w.s.ops[i]
	text := "operation " + shortID(o.id)
	if o.role != "" {
		text = o.role + " " + shortID(o.id)
	}
	if o.kind != "" && o.kind != "compute."+o.role {
		text += " (" + o.kind + ")"
	}
	return text
}

// addRequest adds the client's request and the replies to it.
func (w *storyBuilder) addRequest() {
	w.addClientRequest(w.s.requestHost, w.s.request)
	for i := range w.t.marks {
		if m := &w.t.marks[i]; m.what == markReply {
			if w.view != nil && m != w.view && m.text == w.view.text {
				continue
			}
			l := Line{At: m.at, Host: m.host, Text: "replies to the client: " + m.text, step: m.step, rank: 1, order: 3}
			if p := w.t.steps[m.step]; p.from >= 0 {
				l.From = []sim.HostID{sim.HostID(w.t.steps[p.from].host)}
				l.Text += fmt.Sprintf(", on a packet from %s", w.peer(l.From[0]))
			}
			w.add(l)
		}
	}
}

// failingHost returns the host at which it went wrong, or 0.
func (w *storyBuilder) failingHost() sim.HostID {
	if w.wrong >= 0 {
		return sim.HostID(w.t.steps[w.wrong].host)
	}
	if len(w.s.hosts) > 0 {
		return w.s.hosts[0]
	}
	return 0
}

func (w *storyBuilder) firstMark(is func(*mark) bool) *mark {
	if i := slices.IndexFunc(w.t.marks, func(m mark) bool { return is(&m) }); i >= 0 {
		return &w.t.marks[i]
	}
	return nil
}

func (w *storyBuilder) stepAt() time.Duration {
	if w.wrong < 0 {
		return 0
	}
	return time.Duration(w.t.steps[w.wrong].at)
}

// addCausalChain adds the chain of packets, commits, reads and jobs that led to a step. It is used if there is no operation to follow.
func (w *storyBuilder) addCausalChain(i int32) {
	const sendsPacket = "sends a packet"
	effect := sendsPacket
	for range 6 {
		p := &w.t.steps[i]
		h := sim.HostID(p.host)
		w.involve(h)
		if p.from < 0 {
			if i != w.wrong {
				w.add(Line{At: time.Duration(p.at), Host: h, Text: effect + " while handling " + w.describeInput(i), step: i, rank: 1, isLink: true})
			}
			if p.origin < 0 {
				return
			}
			i, effect = p.origin, describeOrigin(p)
			continue
		}
		src := sim.HostID(w.t.steps[p.from].host)
		if i != w.wrong {
			w.add(Line{At: time.Duration(p.at), Host: h, From: []sim.HostID{src}, Text: "receives " + w.describeInput(i) + " and " + effect, byzantine: w.t.byzantineInputs[i], step: i, rank: 2})
		}
		i, effect = p.from, sendsPacket
	}
}

// markWrongStep marks the line of the first wrong step, and adds one if there is none.
func (w *storyBuilder) markWrongStep() {
	p := &w.t.steps[w.wrong]
	late := w.s.symptom == results.SlowReply || w.view != nil
	for order := 2; order >= 1 && !late; order-- { // prefer what the host reported over what it received
		for i := range w.lines {
			if l := &w.lines[i]; l.step == w.wrong && l.Host == sim.HostID(p.host) && l.order == order && !l.context {
				l.Wrong, l.rank = true, 0
				return
			}
		}
	}
	if late { // the violation's event is the request, but the wrong step is the reply
		for i := range w.lines {
			if l := &w.lines[i]; l.order == 3 && l.Host == sim.HostID(p.host) {
				l.Wrong, l.rank, w.wrong = true, 0, l.step
				return
			}
		}
	}
	for _, a := range w.t.applied {
		if i := w.s.index(a.id); a.step == w.wrong && i >= 0 {
			w.add(Line{At: time.Duration(p.at), Host: sim.HostID(p.host), Text: "applies " + w.opName(i), Wrong: true, step: w.wrong, order: 2})
			return
		}
	}
	if isOnlyLast := w.s.event == nil && len(w.s.hosts) > 0 && sim.HostID(p.host) != w.s.hosts[0]; isOnlyLast { // before a sample
		w.wrong = -1
		return
	}
	goes := "goes wrong"
	if w.x.opts.Parted != nil {
		goes = "behaves differently"
	}
	l := Line{At: time.Duration(p.at), Host: sim.HostID(p.host), Text: goes + " while handling " + w.describeInput(w.wrong), Wrong: true, step: w.wrong, order: 2}
	if p.from >= 0 {
		src := sim.HostID(w.t.steps[p.from].host)
		w.involve(src)
		l.From = []sim.HostID{src}
		l.Text += ", sent at " + clock(time.Duration(p.sent))
		l.byzantine = w.t.byzantineInputs[w.wrong]
	}
	if a, applies := firstMatch(w.t.applied, func(a appliedOp) bool { return a.step == w.wrong }); applies {
		l.Text += "; applies operation " + w.introduce(a.id)
	}
	w.add(l)
}

// finish sorts the lines, drops the least important ones of a long story, and adds the violation.
func (w *storyBuilder) finish(r *Report) []Line {
	slices.SortStableFunc(w.lines, func(a, b Line) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.order, b.order)) })
	w.sortSimultaneousRequests()
	w.lines = slices.CompactFunc(w.lines, func(a, b Line) bool {
		return a.At == b.At && a.Host == b.Host && a.Text == b.Text && a.request == b.request
	})
	if w.wrong >= 0 && !w.s.isMissing() && !w.missing { // drop the consequences of the wrong step
		after := w.stepAt()
		w.lines = slices.DeleteFunc(w.lines, func(l Line) bool { return l.rank > 0 && (l.At > after || l.At == after && l.step > w.wrong) })
	}
	for rank := 2; rank > 0 && len(w.lines) > maxLines+w.causes; rank-- {
		for i := len(w.lines) - 1; i >= 0 && len(w.lines) > maxLines+w.causes; i-- {
			if w.lines[i].rank == rank {
				w.lines = slices.Delete(w.lines, i, i+1)
			}
		}
	}
	at, earlier := w.s.at, 0
	for i, l := range w.lines {
		beganInTime := l.At <= w.s.at || l.step >= 0 && w.t.timeOf(l.step) <= w.s.at
		if beganInTime || l.Wrong {
			at, earlier = max(at, l.At), i+1
		}
	}
	host := w.failingHost()
	if w.s.slowest != nil || w.s.slowWrite != nil && w.s.symptom == results.Shortfall {
		host = 0 // a bound or a shortfall belongs to the whole run
	} else if len(w.s.hosts) > 0 {
		host = w.s.hosts[0]
	}
	if w.x.opts.Parted != nil {
		return w.lines // nothing is violated
	}
	why, _, _ := strings.Cut(w.s.why, "\n  |") // without an external node's output
	return slices.Insert(w.lines, earlier, Line{At: at, Host: host, Text: results.Attribute(w.s.checker, why), End: true, step: -1})
}

// hostName names a host, or the run as a whole for host 0.
func hostName(h sim.HostID) string {
	if h == 0 {
		return "the run"
	}
	return fmt.Sprintf("host %d", h)
}

// clock formats a virtual time as one word, which flags such as trace --from accept.
func clock(at time.Duration) string {
	return fmt.Sprintf("%d.%06ds", at/time.Second, at%time.Second/time.Microsecond)
}
