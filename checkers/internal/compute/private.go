package compute

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// privateTasks checks the tasks that travel over direct links. It learns what happened from requests, frames, jobs and
// replies; notes only say which task an attempt belongs to and when a task changed its state.
type privateTasks struct {
	*Checker
	p privateProperties
	operandState

	hosts       []taskHost // by host
	tasks       map[decode.Key]*task
	order       []*task
	settlements []*settlement
	inputs      map[decode.Key][]byte // by hash
	outputs     map[jobID]reference
	workers     map[decode.Key]*roster // by space
	evidence    []*evidence
	convictions []*conviction
	firstBlamed map[verdictKey]time.Duration // when a host first convicted an identity
	suspects    []suspectStart
	deaths      []death
	refusals    []refusal
	channels    map[channelID]*channel
	sealedSends []sealedSend
	repeated    map[decode.Key]bool // inputs of more than one task
	tested      map[testedJob]bool
	rates       rateTests
	roundings   []string // see roundingsOf
	rounded     map[roundedJob][]byte
	modelFiles  []modelFile
	signatures  container.Sampler // of honest hosts' claims and passes
	catalog     *apps.Catalog     // for the views that graph jobs name; may be nil
	folded      int               // operations, for the references of graph jobs

	inquiries []*inquiry
	analysed  map[decode.Key]*task // by input: the first analysis that had it
	starts    []linkedStart
	unsampled int // further starts, beyond maxLinkedStarts

	// Metrics.
	totals       taskCounts
	timing       timing
	executions   float64 // in whole tasks
	ownWork      float64 // of requesters, as referees and in tests; in whole tasks
	mostRounds   int
	refereeShare float64
}

// taskHost is one honest host as a requester and as a worker.
type taskHost struct {
	thisBoot
	operandHost
	up     bool
	life   uint32
	limits *truth.Limits                  // of the build of its last boot
	open   map[*task]int                  // its unfinished tasks, with their numbers
	terms  map[decode.Key][]*termsRequest // by space, in the order of the requests
	kept   int                            // bytes of its finished tasks
	ended  int
	failed bool // a job has failed on its device

	accepted map[spaceIdentity]int // an upper bound on the results of a worker that it accepted in a row
}

func (h *taskHost) limit(limit truth.Limit) int { return truth.LimitOf(h.limits, limit) }

// crowded reports whether so many attempts are open that the host need start no further task.
func (h *taskHost) crowded() bool { return h.loaded >= h.limit(truth.BusyWorkers) }

// keepsMany reports whether the host has so many finished tasks that it may forget some.
func (h *taskHost) keepsMany() bool {
	return h.ended > h.limit(truth.KeptTasks) || h.kept > h.limit(truth.KeptTaskBytes)/2
}

// thisBoot is the part of a taskHost that a restart clears.
type thisBoot struct {
	learnedAt time.Duration // when it applied the last offer or terms
	power     *powerStatus

	attempts   map[uint64]*attempt
	relations  map[spaceIdentity]*relation
	unheard    map[sim.HostID]bool // workers that it may have replaced for their silence, and has had no packet from since
	convicted  map[spaceIdentity]*conviction
	waiting    map[taskClass]*[10]int // acknowledged tasks without an attempt, by priority
	watched    map[uint64]*task       // by request
	inquiry    *inquiry               // the latest
	agentRuns  map[uint64]string      // the strategy that each run of an agent asked for, by the run's id
	loaded     int                    // attempts that are open at workers
	crowdedAt  time.Duration          // when these were last so many that no new task may have been started
	unloadedAt time.Duration          // when one of them last ended

	operandAttempts map[sim.HostID][]*attempt // by worker: those with an operand that may be open

	transfers     map[transferKey]uint64 // how many bytes of an unfinished transfer have arrived
	manyTransfers bool                   // it may have given up some of these for others

	worker
	server
}

// spaceIdentity is an identity in one space.
type spaceIdentity struct{ space, identity decode.Key }

// linkEvents are the events that only the checks of private tasks need.
const linkEvents = sim.OnSend | sim.OnPacket | model.ConnEvents&^(sim.OnBoot|sim.OnCrash) | sim.OnCommit | sim.OnDrained

func newPrivateTasks(c *Checker) *privateTasks {
	return &privateTasks{
		Checker: c, p: c.props.private, hosts: make([]taskHost, len(c.History.Truth.Hosts)+1),
		tasks: map[decode.Key]*task{}, inputs: map[decode.Key][]byte{}, outputs: map[jobID]reference{},
		workers: map[decode.Key]*roster{}, firstBlamed: map[verdictKey]time.Duration{}, repeated: map[decode.Key]bool{},
		roundings: roundingsOf(c.History.Truth.Hosts),
	}
}

// put sets an entry of a map that may be nil. Most hosts of most runs never need their maps.
func put[K comparable, V any](m *map[K]V, k K, v V) {
	if *m == nil {
		*m = map[K]V{}
	}
	(*m)[k] = v
}

// observeLink handles the linkEvents, of which a large run has many millions.
func (v *privateTasks) observeLink(e *sim.Event, ended []*model.Conn) {
	for _, conn := range ended {
		if h := &v.hosts[e.Host]; h.up {
			v.checkNotIdle(e.Host, e.Key.At)
			h.serving = slices.DeleteFunc(h.serving, func(s *service) bool { return s.conn == conn.ID }) // no answer can be seen
			h.dropQueued(conn.ID)
		}
	}
	switch e.Kind {
	case sim.OnPacket:
		in := e.Input.(*step.Packet)
		if h := &v.hosts[e.Host]; len(h.unheard) > 0 {
			delete(h.unheard, v.History.Conns.Peer(e.Host, in.Conn))
		}
		if decode.IsTaskFrame(in.Bytes) {
			v.onFrame(e, in.Conn, in.Bytes)
		} else if len(v.pieces) > 0 {
			v.onChunkFrame(e, in.Conn, in.Bytes)
		}
	case sim.OnSend:
		out := e.Effect.(*step.Send)
		size := v.History.Conns.Frames.WireBytes(out)
		if decode.IsTaskFrame(out.Bytes) {
			v.timing.privateBytes += size
			v.onFrame(e, out.Conn, out.Bytes)
		} else if len(v.pieces) > 0 {
			v.onChunkFrame(e, out.Conn, out.Bytes)
		}
		v.noteSentAddresses(e, out.Bytes)
		v.spendCredit(e, out.Conn, size)
	case sim.OnDrained:
		v.spendCredit(e, e.Input.(*step.Drained).Conn, -step.SendCredit)
	case sim.OnCommit:
		if h := &v.hosts[e.Host]; len(h.poisoned) > 0 {
			v.checkCommit(e, h, e.Effect.(*step.Commit))
		}
	}
}

// onFrame handles a task frame that an honest host sends or receives.
func (v *privateTasks) onFrame(e *sim.Event, conn step.Conn, frame []byte) {
	h := &v.hosts[e.Host]
	if !h.up {
		return
	}
	space, outer, ok := decode.OpenTaskFrame(v.History.CBOR, frame)
	peer := v.History.Conns.Peer(e.Host, conn)
	s := v.History.SpaceByID[space]
	if !ok || peer == 0 || s == nil {
		return
	}
	m := &outer
	if s.Sealed() {
		m = v.unseal(e, s, peer, m)
	}
	if m == nil {
		return
	}
	v.checkNotIdle(e.Host, e.Key.At)
	v.notePiece(e, h, s, m)
	v.timeFrame(e, h, peer, space, m)
	v.countFrame(e, conn, peer, m)
	if e.Kind == sim.OnSend {
		v.requesterSent(e, h, conn, m)
		v.workerSent(e, h, peer, space, m)
	} else {
		v.requesterReceived(e, h, peer, m)
		v.workerReceived(e, h, conn, space, m)
	}
}

// observe handles every other event, after the history has recorded it.
func (v *privateTasks) observe(e *sim.Event) {
	h := &v.hosts[e.Host]
	if e.Kind == sim.OnBoot || e.Kind == sim.OnCrash {
		v.onRestart(e, h)
	}
	if n, ok := e.Effect.(*step.Note); ok && n.Kind == step.NoteAuthored && v.History.LastNotedOp != nil {
		v.onAuthored(e.Host, v.History.LastNotedOp)
	}
	v.timeEvent(e, h)
	if !h.up {
		return
	}
	switch e.Kind {
	case sim.OnNote:
		v.onNote(e, h, e.Effect.(*step.Note))
	case sim.OnRequest:
		if r := v.History.RequestByID[model.RequestID{Host: e.Host, ID: e.Input.(*step.Request).ID}]; r != nil && r.At == e.Key.At {
			v.onRequest(h, r)
		}
	case sim.OnReply:
		v.onReply(e, h, e.Effect.(*step.Reply))
	case sim.OnRun:
		v.onRun(e, h, e.Effect.(*step.Run))
	case sim.OnJobDone:
		v.onJobDone(e, h, e.Input.(*step.JobDone))
	}
}

// onRestart forgets what a host keeps only in memory.
func (v *privateTasks) onRestart(e *sim.Event, h *taskHost) {
	for _, t := range h.openTasks() {
		v.interrupt(t)
	}
	v.checkNotIdle(e.Host, e.Key.At)
	t := v.History.Truth.Host(e.Host)
	v.onOperandsRestart(e, h)
	h.thisBoot = thisBoot{}
	if e.Kind == sim.OnBoot {
		h.limits = v.History.Truth.LimitsIn(e.Host, e.Life)
	}
	h.up, h.life = e.Kind == sim.OnBoot && t.Honest && truth.SchemaIn(t, e.Life) >= 3, e.Life
}

func (v *privateTasks) onRequest(h *taskHost, r *model.Request) {
	switch r.Kind {
	case "set_terms":
		if terms, ok := v.History.RequestedTerms(r); ok {
			put(&h.terms, r.Space, append(h.terms[r.Space], &termsRequest{r, terms}))
		}
	case "power_status":
		v.onPowerStatus(h, r)
	case "task_status", "cancel_task":
		v.onTaskRequest(h, r)
	}
	if r.Traits.RunsTask {
		v.onInquiry(r)
	}
}

func (v *privateTasks) onNote(e *sim.Event, h *taskHost, n *step.Note) {
	o := v.History.LastNotedOp
	if n.Kind == step.NoteApplied && o != nil || n.Kind == step.NotePayloads {
		for _, s := range h.serving {
			v.noteReady(e.Host, s, e.Key.At)
		}
	}
	switch {
	case n.Kind == step.NoteTask && n.Text == step.TaskStarted:
		v.onStarted(e, h, n)
	case n.Kind == step.NoteTask && n.Text == step.TaskConvicted:
		v.onConvicted(e, h, spaceIdentity{n.Op, decode.ToKey(n.Data)})
	case n.Kind == step.NoteTask:
		v.onTaskNote(e, h, n)
	case n.Kind == step.NoteAgent:
		v.onAgentNote(e, h, n)
	case o == nil:
	case n.Kind == step.NoteTaken:
		v.onPublicStart(e, h, o)
	case n.Kind != step.NoteApplied:
	case o.Kind == "compute.offer" || o.Kind == model.TermsKind:
		h.learnedAt = e.Key.At
	case o.Kind == model.EvidenceKind:
		v.onEvidenceApplied(e, h, o)
	case o.Kind == "rights.revoke":
		v.onRevocationApplied(h, o)
	}
}

// finish runs the checks that need the reference or all operations, and adds the metrics. It returns the number of
// tasks and a summary, which is empty if the run had no private tasks.
func (v *privateTasks) finish(end sim.End) (tasks int, summary string) {
	v.reportTiming()
	v.checkRequesterRights()
	v.checkSealedSends()
	v.checkOperandsSealed(end)
	v.checkOperandLimits(end.At, end.View)
	v.checkRefusals()
	for host := range v.hosts {
		v.checkNotIdle(sim.HostID(host), end.At)
	}
	v.checkConvictions(end)
	if len(v.order) == 0 {
		v.checkInquiries()
		return 0, ""
	}
	accepted := 0
	for _, s := range v.settlements {
		if v.checkSettlement(s); s.wrong {
			accepted++
		}
	}
	var returned, settled, failed, standing, upheld, revisited int
	for _, t := range v.order {
		if t.state == taskOpen && t.forgotten && t.last != nil && v.hosts[t.host].up { // the crash lost its reopening
			t.state, t.watcher = taskSettled, nil
		}
		wrongResults := v.checkResults(t, end)
		returned += wrongResults
		v.checkGraphTask(t)
		v.checkEnd(t, end)
		v.checkStanding(t, end)
		switch t.state {
		case taskOpen:
			v.rates.endRound(t, false)
			for _, a := range t.attempts[t.first:] {
				if !a.cancelled {
					v.checkNotStuck(a, end.At)
				}
			}
		case taskFailed:
			failed++
		case taskSettled:
			if settled++; t.last.wrong {
				standing++
				upheld += wrongResults
			}
		}
		if t.reopened {
			revisited++
		}
	}
	v.checkInquiries()
	v.checkLinkedStarts()
	v.checkDeaths()
	v.checkRates(end)
	convicted := map[decode.Key]bool{}
	for _, c := range v.convictions {
		convicted[c.identity] = true
	}
	v.Checked += len(v.order)
	v.totals.submitted, v.totals.settled = len(v.order), settled
	v.totals.wrongAccepted, v.totals.wrongStanding = accepted, standing
	v.Metric("private tasks", float64(len(v.order)), "")
	v.Metric("private tasks settled", float64(settled), "")
	v.Metric("private tasks failed", float64(failed), "")
	v.Metric("wrong results returned", float64(returned), "")
	v.Metric("wrong results upheld", float64(upheld), "")
	v.Metric("redundancy", v.executions/float64(max(settled, 1)), "")
	v.Metric("requester share", 100*v.ownWork/float64(max(settled, 1)), "%")
	v.Metric("workers convicted", float64(len(convicted)), "")
	v.addRoundingMetrics()
	v.Metric("tasks revisited", float64(revisited), "")
	v.Metric("bisection rounds", float64(v.mostRounds), "")
	v.Metric("referee share", 100*v.refereeShare, "%")
	v.addOperandMetrics()
	return len(v.order), report.Counts(settled, "of "+report.Counts(len(v.order), "private tasks settled"),
		standing, "wrong results standing", len(convicted), "workers convicted")
}
