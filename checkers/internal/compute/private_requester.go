package compute

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"maps"
	"math/bits"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// task is a private task of an honest requester.
type task struct {
	id      decode.Key
	host    sim.HostID
	space   *model.Space
	user    decode.Key
	request *model.Request  // nil if the node submitted it itself
	spec    *model.TaskSpec // nil in the same case
	inquiry *inquiry        // nil unless it is an analysis, or is for a task of Goals
	job     jobID           // zero until it is known
	info    step.KernelInfo
	at      time.Duration

	testedUntil time.Duration // when its latest test ends; the events of a step bear the time at which that begins
	operandSize int           // 0 if it has none

	repin    *repin // the latest in this boot of its requester, or nil
	jobRepin *repin // the one from which job stems, or nil

	agentStrategy string // if it is a job of an agent: the strategy that the run's request asked for

	state        taskState
	endedAt      time.Duration
	resumedAt    time.Duration   // after the last restart of its requester
	code         step.DenialCode // of a failure
	settlements  []*settlement
	last         *settlement
	acknowledged bool
	cancelled    bool // the user has asked for that
	reopened     bool
	bisected     bool           // a bisection has begun, in which a worker may forfeit
	forgotten    bool           // its requester has restarted, and has not resumed it
	queued       bool           // it is counted in thisBoot.waiting
	watcher      *model.Request // the request that gets its states
	shown        bool           // the watcher has been shown the current outcome
	promised     bool           // some client has

	attempts []*attempt
	supports []support // of the next settlement
	taskRound
}

type taskState uint8

const (
	taskOpen taskState = iota
	taskSettled
	taskFailed
)

// taskRound is the time from a task's submission or reopening until its result or failure.
type taskRound struct {
	began       time.Duration
	first       int // the index of its first attempt
	interrupted bool
	activeAt    time.Duration // the last attempt or answer
	results     int           // of workers, since the last restart
	audited     bool          // a probe or a referee was asked
	sampled     bool          // its draws are tested
	badShare    float64       // the most that Byzantine identities were of the eligible ones, if it is sampled
}

// attempt is one job given to one host.
type attempt struct {
	task   *task
	role   string     // step.TaskAssigned, step.TaskReferred or step.TaskProbed
	peer   sim.HostID // 0 for the requester's own device
	life   uint32
	at     time.Duration
	job    jobID      // from the frame; zero until that is sent
	device decode.Key // the same

	terms *model.Operation // of an honest peer, by which the requester chose it

	priority int    // the same
	epochs   []byte // the same, in a sealed space
	input    []byte // as far as it was sent in chunks, for an analysis

	results         []*result
	delivered       bool
	declined        string      // the reason
	hadBrokenDevice bool        // its device failed on a valid input, and the requester learned that in time
	lacks           model.Lacks // of its worker, when the requester learned that it had declined
	sentOn          step.Conn   // the requester's connection that last carried the assignment
	cancelled       bool
	replaced        bool // a worker was drawn while it gave no sign of life; a later sign does not revive it
	started         int  // steps

	traffic         traffic
	inputStuckAfter time.Duration // while its worker pulls the input: when it may drop the job for lack of progress; else 0

	execution                   execution
	outputAsked, outputTransfer time.Duration // when the requester first asked for a chunk of the output; the time from then to the last one
}

// result is a claim that a requester received.
type result struct {
	decode.Claim
	data    []byte // the output, if the frame held it
	hasData bool
	at      time.Duration
	timely  bool // the requester was certainly still waiting for it
	valid   int8 // 0 until the signature is checked, then 1 or -1
}

// maxResults is how many results of one attempt are kept. An honest worker sends one, and repeats it after a lost link.
const maxResults = 4

// jobID identifies a computation.
type jobID struct {
	name  string
	input decode.Key
	steps int

	isLarge bool
	operand decode.Key // zero if it has none
}

func jobOf(j *decode.TaskJob) jobID {
	return jobID{j.Name, decode.ToKey(j.Input), int(min(max(j.Steps, 1), 1<<20)), j.IsLarge, decode.ToKey(j.Operand)}
}

func (t *task) String() string { return decode.ShortID(t.id) }

// violation starts a violation at a task's requester.
func (t *task) violation(at time.Duration, others ...sim.HostID) report.Violation {
	v := report.At(at, append([]sim.HostID{t.host}, others...)...).Space(t.space.ID)
	if t.request != nil {
		v = v.Request(t.request.ID)
	}
	return v
}

// strategy returns the task's verification strategy, or "" if it is not known.
func (t *task) strategy() string {
	if t.spec == nil {
		return ""
	}
	return t.spec.Verify
}

// mayNeedReferee reports whether the task's strategy has a referee.
func (t *task) mayNeedReferee() bool {
	return t.strategy() != model.VerifyQuorum && t.strategy() != model.VerifyFreivalds
}

// lease returns the least time that a worker has for an attempt.
func (t *task) lease() time.Duration {
	if t.spec == nil {
		return 100 * time.Millisecond
	}
	return time.Duration(t.spec.Lease) * time.Millisecond
}

// awaited reports whether the requester is certainly still waiting for an attempt's answer.
func (a *attempt) awaited(now time.Duration) bool {
	t := a.task
	wanted := t.state == taskOpen && a.at >= t.began || a.role == step.TaskProbed
	mayBeGivenUp := a.replaced || a.isReplaceable(now) || a.cancelled || now >= a.at+t.lease()
	isAnswered := a.declined != "" || len(a.results) > 0
	return wanted && !mayBeGivenUp && !isAnswered
}

// noteFailedJob records that the requester has learned in time that an attempt's job has failed.
func (a *attempt) noteFailedJob() { a.hadBrokenDevice = a.task.info.Check != nil }

// isReplaceable reports whether the worker has been silent for so long that the requester may give its place to another.
func (a *attempt) isReplaceable(now time.Duration) bool {
	return a.traffic.heardAt == 0 && a.confirmedLate(now)
}

// openTasks lists a host's unfinished tasks in the order of their submission.
func (h *taskHost) openTasks() []*task {
	return slices.SortedFunc(maps.Keys(h.open), func(a, b *task) int { return cmp.Compare(h.open[a], h.open[b]) })
}

func (v *privateTasks) onTaskNote(e *sim.Event, h *taskHost, n *step.Note) {
	if n.Text == step.TaskSubmitted {
		v.onSubmitted(e, h, n)
		return
	}
	t := v.tasks[n.Op]
	if t == nil || t.host != e.Host {
		return
	}
	switch n.Text {
	case step.TaskAssigned, step.TaskReferred, step.TaskProbed:
		v.onAttempt(e, h, t, n)
	case step.TaskRound:
		t.bisected = true
		v.checkBisectionRound(e, t, int(n.N))
	case step.TaskTested:
		v.onTested(t, e.Key.At, n.N)
	case step.TaskSupported:
		t.supports = append(t.supports, support{sim.HostOf(n.Peer), decode.ToKey(n.Data)})
	case step.TaskSettled:
		v.p.served.Check()
		v.onSettled(e, h, t, n)
		v.endRound(e, h, t, taskSettled)
	case step.TaskFailed:
		t.code = step.DenialCode(n.Data)
		v.checkFailure(e, h, t)
		v.endRound(e, h, t, taskFailed)
	case step.TaskReopened:
		t.reopened = true
		v.beginRound(e, h, t)
	case step.TaskRepinned:
		v.onRepinned(e, h, t)
	case step.TaskResumed:
		t.repin = nil
		t.resumedAt = e.Key.At
		if t.forgotten = false; t.state != taskOpen { // the crash lost its outcome
			v.checkOutcomeKept(e, t)
			began := t.began
			v.beginRound(e, h, t)
			t.began, t.interrupted = began, true
		}
	}
}

func (v *privateTasks) onSubmitted(e *sim.Event, h *taskHost, n *step.Note) {
	t := &task{id: n.Op, host: e.Host, space: v.History.SpaceByID[decode.ToKey(n.Data)], user: v.History.SignedIn(e.Host), at: e.Key.At}
	if t.space == nil {
		return
	}
	if r := v.History.RequestByID[model.RequestID{Host: e.Host, ID: uint64(n.N)}]; r != nil && r.Traits.RunsTask {
		t.request, t.watcher = r, r
		put(&h.watched, r.ID, t)
		h.attachInquiry(t)
		if spec, ok := v.History.TaskSpecIn(r); ok {
			if t.isAnalysis() {
				t.inquiry.analysis.Complete(&spec, apps.As[apps.Values](r.Body))
			}
			t.spec, t.info = &spec, v.kernelInfo(spec.Name)
			if !t.readsGraph() { // else the node makes or changes the input
				t.job = jobID{spec.Name, sha256.Sum256(spec.Input), spec.Steps, spec.IsLarge, decode.ToKey(spec.Operand)}
				if _, seen := v.inputs[t.job.input]; seen {
					v.repeated[t.job.input] = true
				} else {
					v.inputs[t.job.input] = spec.Input
				}
			}
			t.operandSize = len(v.History.OperandData(t.job.operand))
			spec.Input = nil
		}
	}
	v.tasks[t.id], v.order = t, append(v.order, t)
	v.beginRound(e, h, t)
}

func (v *privateTasks) beginRound(e *sim.Event, h *taskHost, t *task) {
	t.state, t.shown, t.promised, t.forgotten = taskOpen, false, false, false
	t.taskRound = taskRound{began: e.Key.At, activeAt: e.Key.At, first: len(t.attempts), sampled: v.sampleDraws(t.space)}
	put(&h.open, t, len(v.order)+len(v.settlements))
}

// interrupt records that the requester of an open task went down, and with it the task's attempts.
func (v *privateTasks) interrupt(t *task) {
	v.rates.endRound(t, false)
	t.interrupted, t.forgotten, t.queued, t.results, t.supports = true, true, false, 0, nil
}

func (v *privateTasks) endRound(e *sim.Event, h *taskHost, t *task, state taskState) {
	v.checkDeadline(e, t)
	v.rates.endRound(t, state == taskSettled && t.last.checked == checkedNone)
	v.unqueue(h, t)
	for _, a := range t.attempts[t.first:] {
		if a.role != step.TaskProbed { // a probe outlives its task
			v.closeAttempt(h, a, e.Key.At)
		}
	}
	t.state, t.endedAt, t.shown = state, e.Key.At, false
	h.ended++
	delete(h.open, t)
}

func (v *privateTasks) onAttempt(e *sim.Event, h *taskHost, t *task, n *step.Note) {
	a := &attempt{task: t, role: n.Text, peer: sim.HostOf(n.Peer), life: e.Life, at: e.Key.At}
	a.terms = v.rosterOf(t.space).byHost[a.peer].termsKnownTo(v.History, t.host)
	v.checkStillWanted(e, t, a)
	v.checkPriority(e, h, t)
	v.recordLinkedStart(e, h, a)
	switch a.role {
	case step.TaskAssigned:
		v.checkDraw(e, h, a)
	case step.TaskReferred:
		v.checkReferee(e, a)
	}
	t.attempts, t.activeAt = append(t.attempts, a), a.at
	t.audited = t.audited || a.role != step.TaskAssigned
	put(&h.attempts, uint64(n.N), a)
	if a.peer != 0 {
		r := v.relationOf(h, a)
		r.open = append(r.open, a)
		h.loaded++
	}
}

// requesterSent records the frames that a requester sends.
func (v *privateTasks) requesterSent(e *sim.Event, h *taskHost, conn step.Conn, m *decode.TaskMessage) {
	a := h.attempts[m.ID]
	if a != nil && m.Type == "assign" {
		a.sentOn = conn
	}
	switch {
	case a == nil:
	case m.Type == "cancel":
		a.cancelled = true
		v.closeAttempt(h, a, e.Key.At)
	case m.Type == "input" && a.task.isAnalysis():
		v.collectInput(a, m)
	case m.Type == "assign" && a.job.name == "":
		t := a.task
		a.job, a.device = jobOf(&m.Job), decode.ToKey(m.To)
		a.priority = m.Priority
		a.epochs = m.Epochs
		if a.job.hasOperand() {
			h.noteOperandAttempt(a)
		}
		if v.inputs[a.job.input] == nil && uint64(len(m.Data)) == m.Job.Size {
			v.inputs[a.job.input] = append([]byte{}, m.Data...)
		}
		if a.role == step.TaskAssigned && (t.spec == nil || t.readsGraph()) {
			v.noteAnalysisInput(t, a.job.input)
			t.job, t.info = a.job, v.kernelInfo(a.job.name)
			t.jobRepin = t.repin
		}
		v.checkNotConvicted(e, h, a, v.userOf(a.device, a.terms))
		switch a.role {
		case step.TaskProbed:
			v.checkFreshProbe(e, h, a)
		case step.TaskReferred:
			v.checkRefereeSteps(e, a, a.job.steps)
		}
	}
}

// requesterReceived records the answers of workers.
func (v *privateTasks) requesterReceived(e *sim.Event, h *taskHost, peer sim.HostID, m *decode.TaskMessage) {
	a, now := h.attempts[m.ID], e.Key.At
	if a == nil || a.peer != peer {
		return
	}
	t := a.task
	switch m.Type {
	case "decline":
		if a.awaited(now) && m.Reason == "failed" {
			a.noteFailedJob()
		}
		a.declined = cmp.Or(a.declined, m.Reason, "unknown")
		a.lacks = v.History.LacksOf(peer)
		v.closeAttempt(h, a, now)
	case "result":
		if m.Claim == nil || len(a.results) == maxResults {
			return
		}
		r := &result{Claim: *m.Claim, at: now, timely: a.awaited(now) && v.wellFormed(a, m)}
		if hash := sha256.Sum256(m.Data); uint64(len(m.Data)) == r.Size && bytes.Equal(hash[:], r.Output) {
			r.data, r.hasData = m.Data, true
		}
		if a.results = append(a.results, r); len(a.results) == 1 {
			v.onFirstResult(h, a)
		}
		if r.hasData && t.strategy() != model.VerifyBisection { // which has more questions
			v.closeAttempt(h, a, now)
		}
	case "output":
		if len(a.results) > 0 && bytes.Equal(m.Hash, a.results[0].Output) {
			v.checkChunk(e, h, transferKey{t, peer, decode.ToKey(m.Hash)}, a.results[0].Size, m)
		}
	case "want-input", "halves", "opened":
	default:
		return
	}
	t.activeAt = now
}

// wellFormed reports whether a result comes from the device that was asked and, if it has steps, proves that its output
// is the last state that it commits to.
func (v *privateTasks) wellFormed(a *attempt, m *decode.TaskMessage) bool {
	c := m.Claim
	if decode.ToKey(c.Device) != a.device || a.job.steps == 1 || v.History.Truth.Host(a.peer).Honest {
		return decode.ToKey(c.Device) == a.device
	}
	hash, index := decode.ToKey(c.Output), a.job.steps-1
	for _, sibling := range m.Proof {
		left, right := hash[:], sibling
		if index%2 == 1 {
			left, right = right, left
		}
		hash, index = sha256.Sum256(slices.Concat([]byte{1}, left, right)), index/2
	}
	return len(m.Proof) == bits.Len(uint(a.job.steps-1)) && bytes.Equal(hash[:], c.Root)
}

func (v *privateTasks) onFirstResult(h *taskHost, a *attempt) {
	if a.task.strategy() == model.VerifySpotCheck {
		put(&v.relationOf(h, a).given, a.job, true)
	}
	if t := a.task; a.role == step.TaskAssigned && t.state == taskOpen {
		t.results++
	}
	if !v.History.Truth.Host(a.peer).Honest { // honest hosts' steps are counted as they start
		v.executions += float64(a.stepWeight() * float64(a.job.steps))
	}
}

// stepWeight returns the share of a whole task that one step of an attempt is.
func (a *attempt) stepWeight() float64 {
	if a.role == step.TaskProbed {
		return 1 / float64(max(a.job.steps, 1))
	}
	return 1 / float64(max(a.task.job.steps, 1))
}
