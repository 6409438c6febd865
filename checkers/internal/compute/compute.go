// Package compute checks distributed compute tasks: consent, worker selection, accepted results and liveness.
package compute

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker verifies shared computation. An output that an honest requester accepts equals the compute kernel's Reference
// and comes from a quorum of the workers that the lottery selected. No host computes for others without its user's
// consent (TASK-2, TASK-3; I23, I24).
type Checker struct {
	report.Builder
	History    *model.History
	props      properties
	excuse     *excuses
	models     map[sim.HostID][]decode.Key // hashes of the models that each host has
	references map[decode.Key]reference    // by the hash of kernel and input

	consents        map[hostSpace]consent
	lastConsent     map[hostSpace]*model.Request // the user's latest consent request
	lastGranted     map[hostSpace]int            // the index of the latest one that gave consent
	maxJobs         map[hostSpace]uint64         // the highest job limit that the user ever set
	reportedConsent map[sim.HostID]bool          // what the host last reported since it booted
	waitingOffers   []waitingOffer

	running    map[sim.HostID]int // jobs for others
	bootedAt   map[sim.HostID]time.Duration
	jobFailed  map[sim.HostID]bool
	shown      map[model.RequestID]bool          // requests that were answered with a view
	deniedAt   map[model.RequestID]time.Duration // requests that were denied, at once or later
	signed     map[taskDevice]bool               // results and reveals, on disk or not
	committed  map[taskDevice]bool               // commitments, on disk or not
	arrivedAt  map[decode.Key]time.Duration      // when the requester first applied a result, an extension or a close
	triggers   []startTriggers                   // by host
	lateWork   []lateWork
	unchecked  []taskStart // starts of tasks that were not known then
	idle       idleTracker
	served     servedTracker
	private    *privateTasks
	limited    []bool // by host: its user has set limits
	ranPrivate []bool // by host: it has run a private job

	// Metrics.
	taken       int // tasks started
	concurrent  int // of those, started while another job ran
	results     int
	open        int                 // tasks without an acceptance that were checked at the end
	settleTimes []delays.Sample     // from task to acceptance
	timed       map[decode.Key]bool // the public tasks among those
}

// hostSpace identifies one user's consent in one space.
type hostSpace struct {
	host  sim.HostID
	space decode.Key
}

// reference is what a compute kernel's reference implementation returns.
type reference struct {
	out []byte
	err error
}

// New returns the compute checker of a run.
func New(b *model.History) *Checker {
	c := &Checker{
		Builder: report.Builder{CheckerName: "compute"}, History: b,
		models: map[sim.HostID][]decode.Key{}, references: map[decode.Key]reference{},
		consents: map[hostSpace]consent{}, lastConsent: map[hostSpace]*model.Request{}, lastGranted: map[hostSpace]int{},
		maxJobs: map[hostSpace]uint64{}, reportedConsent: map[sim.HostID]bool{},
		running: map[sim.HostID]int{}, bootedAt: map[sim.HostID]time.Duration{}, jobFailed: map[sim.HostID]bool{},
		shown: map[model.RequestID]bool{}, deniedAt: map[model.RequestID]time.Duration{},
		signed: map[taskDevice]bool{}, committed: map[taskDevice]bool{}, arrivedAt: map[decode.Key]time.Duration{},
		triggers: make([]startTriggers, len(b.Truth.Hosts)+1), idle: newIdleTracker(),
		limited: make([]bool, len(b.Truth.Hosts)+1), ranPrivate: make([]bool, len(b.Truth.Hosts)+1),
		timed: map[decode.Key]bool{},
	}
	c.props = report.Declare(&c.Builder, declareProperties)
	c.excuse = &c.props.excuses
	c.private = newPrivateTasks(c)
	return c
}

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds {
	kinds := c.History.WantedEvents() | sim.OnRun | sim.OnJobDone | sim.OnLoaded
	if c.History.Truth.ProtocolInUse(3) && (!c.History.Truth.NoPrivateTasks || c.History.HasByzantine) {
		kinds |= linkEvents
	}
	return kinds
}

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	if e = c.History.Conns.Frames.Whole(e); e == nil {
		return
	}
	change := c.History.Conns.Record(e)
	if e.Kind&linkEvents != 0 {
		c.private.observeLink(e, change.Ended)
		return
	}
	c.History.Record(e)
	c.private.observe(e)
	if !c.History.Truth.Host(e.Host).Honest || c.observeSharedSlots(e) {
		return
	}
	c.recordProgress(e)
	c.recordTriggers(e)
	c.trackServed(e)
	c.checkModels(e)
	switch e.Kind {
	case sim.OnRequest:
		c.onConsentRequest(e.Host, e.Input.(*step.Request), e.Life)
	case sim.OnReply:
		c.onConsentReply(e.Host, e.Effect.(*step.Reply))
	case sim.OnCrash, sim.OnBoot:
		for _, s := range c.History.Spaces {
			if k := (hostSpace{e.Host, s.ID}); c.consents[k] == withdrew {
				c.consents[k] = allowed
				if c.hadTimeToPersist(c.lastConsent[k], e.Key.At) {
					c.consents[k] = forbidden
				}
			}
			c.undoWithdrawal(hostSpace{e.Host, s.ID}, e.Key.At)
		}
		delete(c.reportedConsent, e.Host)
		delete(c.running, e.Host)
		delete(c.idle.intervals, e.Host)
		c.idle.idleSince[e.Host] = e.Key.At
	case sim.OnJobDone:
		if c.running[e.Host]--; c.running[e.Host] == 0 {
			c.idle.idleSince[e.Host] = e.Key.At
		}
	case sim.OnNote:
		c.note(e, e.Effect.(*step.Note))
	}
}

func (c *Checker) note(e *sim.Event, n *step.Note) {
	switch n.Kind {
	case step.NoteConsent:
		c.reportedConsent[e.Host] = n.N == 1
	case step.NoteBuffered:
		c.noteWaitingOffer(e, c.History.Ops[n.Op])
	case step.NoteApplied:
		c.waitingOffers = slices.DeleteFunc(c.waitingOffers, func(w waitingOffer) bool { return w.host == e.Host && w.id == n.Op })
		c.relearnWithdrawal(e.Host, c.History.Ops[n.Op])
	case step.NoteTaken:
		c.taken++
		c.Checked++
		if s := (taskStart{e.Key.At, e.ID(), e.Host, n.Op}); !c.checkValidTask(s) {
			c.unchecked = append(c.unchecked, s)
		}
		c.checkKnownTask(e, n.Op)
		c.checkPromptStart(e, n.Op)
		c.recordWork(e, n.Op)
		c.checkConsent(e, n.Op, "ran")
		c.running[e.Host]++
		c.idle.startJob(e.Host, e.Key.At)
		c.idle.taken = assignment{e.Host, n.Op}
		c.idle.begun[c.idle.taken] = true
		c.checkJobLimit(e, n.Op)
	case step.NoteResult:
		c.results++
		c.recordWork(e, n.Op)
		c.checkConsent(e, n.Op, "gave a result for")
	case step.NoteSettled:
		if t := c.History.Ops[n.Op]; t != nil && t.Honest && !c.timed[n.Op] {
			c.timed[n.Op] = true
			c.settleTimes = append(c.settleTimes, c.workOf(t).EndingAt(e.Key.At))
		}
	}
}

// checkJobLimit checks the number of jobs at a host that has just started a task. A limit that the user has lowered is
// not enforced: the offer that lowers it may be invalidated, and then the previous offer stands.
func (c *Checker) checkJobLimit(e *sim.Event, task decode.Key) {
	n := c.running[e.Host]
	fail := func(limit uint64, setBy string) {
		c.props.jobLimit.Fail(report.On(e, e.Host).Ops(task).Want("at most %d", limit).Got("%d", n),
			"host %d started task %s and ran more jobs than its %s allows", e.Host, decode.ShortID(task), setBy)
	}
	if c.props.jobLimit.Check(); n > c.History.Truth.Node.Jobs {
		fail(uint64(c.History.Truth.Node.Jobs), "configuration")
		return
	}
	t := c.History.Ops[task]
	if t == nil {
		return
	}
	if n > 1 {
		c.concurrent++
	}
	if limit := c.maxJobs[hostSpace{e.Host, decode.ToKey(t.Header.Space)}]; uint64(n) > limit {
		fail(limit, "user")
	}
}

// Sample implements sim.Checker.
func (c *Checker) Sample(at time.Duration, view sim.View) { c.private.checkOperandLimits(at, view) }

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	s := c.History.TakeSnapshot(end.At, end.View, true)
	union := c.History.HonestUnion(s)
	for _, start := range c.unchecked {
		if !c.checkValidTask(start) {
			c.props.validTask.Skip("task unknown")
		}
	}
	var public []*model.Operation
	byzantine, wrong := 0, 0
	settled, selected := map[decode.Key]bool{}, map[decode.Key]map[decode.Key]bool{}
	answered, salts := map[taskDevice]*model.Operation{}, map[string]*model.Operation{}
	for n, sp := range c.History.Spaces {
		authz := sp.AuthorizeSet(union[n]).Strictest()
		c.checkLateWork(sp)
		for _, o := range sp.Ops {
			if !union[n].Has(o.Index) || !o.IsAlwaysValid() {
				continue
			}
			switch o.Kind {
			case "compute.task", blindTaskKind:
				if c.History.Identities[o.Author] {
					public = append(public, o)
				}
			case closeKind:
				if c.History.Identities[o.Author] {
					c.checkClose(authz, o)
				}
			case "compute.result", revealKind:
				if c.History.Identities[o.Author] {
					c.Checked++
					c.checkResult(sp, authz, union[n], o, selected, answered)
					if o.Kind == revealKind {
						c.checkReveal(o, salts)
					}
				}
			case "compute.accept":
				if !c.History.Identities[o.Author] {
					byzantine++ // a Byzantine requester may accept what it likes
					continue
				}
				c.Checked++
				task, ok := c.checkAcceptance(sp, authz, o)
				if !ok {
					wrong++
				}
				settled[task] = true
			}
		}
		if end.Cut == "" {
			d := c.newTaskLiveness(s, n, union[n], end)
			d.checkTasks(union[n])
			d.checkConsentHonoured()
		}
	}
	tasks := len(public)
	c.countUnsettled(public, settled, end.View)
	if end.Cut != "" {
		p := &c.props
		for _, liveness := range []*report.Property{
			p.workerResponds, p.quorumAccepted, p.allWorkersAsked, p.resultShown, p.failureReported, p.served,
		} {
			liveness.SkipN(skipCutShort, tasks)
		}
	}
	privateTasks, summary := c.private.finish(end)
	c.addTaskMetrics(taskCounts{
		submitted: tasks, settled: len(settled), wrongAccepted: wrong, wrongStanding: wrong,
		taken: c.taken, concurrent: c.concurrent, results: c.results,
	}, c.private.totals)
	c.Metric("tasks judged without an answer", float64(c.open), "")
	c.Metric("acceptances of liars", float64(byzantine), "")
	c.Percentiles("time to settle", c.settleTimes, tasks+privateTasks)
	if tasks == 0 && privateTasks > 0 {
		return c.Build(end, summary)
	}
	if summary != "" {
		summary += "; "
	}
	return c.Build(end, summary+report.Counts(len(settled), fmt.Sprintf("of %d tasks settled", tasks),
		c.taken, "runs by consenting workers", c.results, "results"))
}
