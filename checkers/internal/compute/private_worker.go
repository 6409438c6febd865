package compute

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// worker is what a host does for others during one boot.
type worker struct {
	assigned map[assignKey]*assigned
	queue    []*assigned                        // those that could start at once
	revoked  map[spaceIdentity]*model.Operation // the revocations that it has applied

	starting *job // announced by a note, and about to be run
	jobs     map[uint64]*job
	restFrom *job          // the last one for others that finished
	activeAt time.Duration // when that was, in virtual time
	poisoned [][]byte      // fetched files that did not match their hashes
}

// assignKey identifies an attempt at its worker. A Byzantine requester may use one id in several spaces.
type assignKey struct {
	space     decode.Key
	requester sim.HostID
	id        uint64
}

// assigned is an attempt as its worker received it.
type assigned struct {
	attempt  *attempt // nil if the requester is Byzantine
	conn     step.Conn
	space    *model.Space
	user     decode.Key
	job      jobID
	size     uint64
	priority int
	at       time.Duration

	badPass    bool
	revocation *model.Operation // of the user's rights, if the worker had applied one
	started    bool
	cancelled  bool
	declined   bool
	unwanted   bool // the user had withdrawn consent when its last job finished
}

// suspectStart is the first job of a worker for a user, whose rights are checked at the end.
type suspectStart struct {
	*assigned
	at        report.Violation
	worker    sim.HostID
	requester sim.HostID
}

func (v *privateTasks) workerReceived(e *sim.Event, h *taskHost, conn step.Conn, space decode.Key, m *decode.TaskMessage) {
	k := assignKey{space, v.History.Conns.Peer(e.Host, conn), m.ID}
	x := h.assigned[k]
	if s := h.serviceOf(k); s != nil {
		s.heardOn = conn
		if m.Type == "input" {
			v.onInput(e, h, s, m)
		}
	}
	switch {
	case m.Type == "assign":
		v.onAssign(e, h, conn, v.History.SpaceByID[space], m)
	case x == nil:
	case m.Type == "cancel":
		x.cancelled = true
		h.endService(k)
		h.dequeue(x)
	case m.Type == "input" && x.attempt != nil:
		v.checkChunk(e, h, transferKey{x.attempt.task, k.requester, x.job.input}, x.size, m)
	}
}

func (v *privateTasks) onAssign(e *sim.Event, h *taskHost, conn step.Conn, s *model.Space, m *decode.TaskMessage) {
	k := assignKey{s.ID, v.History.Conns.Peer(e.Host, conn), m.ID}
	x := &assigned{conn: conn, space: s, user: decode.ToKey(m.User), job: jobOf(&m.Job), size: m.Job.Size, priority: m.Priority, at: e.Key.At}
	if truth.SchemaIn(v.History.Truth.Host(e.Host), e.Life) < model.AnalysisSchema {
		x.priority = min(x.priority, criticalBoost-1)
	}
	honest := v.History.Truth.Host(k.requester).Honest
	if honest {
		if a := v.hosts[k.requester].attempts[m.ID]; a != nil && a.peer == e.Host && a.job == x.job {
			x.attempt, a.delivered = a, true
		}
	}
	if !honest || v.signatures.Take(signatureDensity) {
		x.badPass = !v.History.Truth.Signatures.Verify(x.user[:], slices.Concat([]byte("lgos-task-pass-1"), s.ID[:], m.To), m.Pass)
	}
	x.revocation = h.revoked[spaceIdentity{s.ID, x.user}]
	v.beginService(e, h, k, x, m, h.assigned[k] != nil)
	switch old := h.assigned[k]; {
	case old == nil:
		if x.attempt != nil && uint64(len(m.Data)) == m.Job.Size && !x.job.hasOperand() && !model.IsGraphKind(v.kernelInfo(x.job.name).Kind) {
			h.queue = append(h.queue, x)
		}
	case !honest && !old.cancelled && !old.declined: // the worker may go on with either
		return
	default:
		x.started = old.started && old.attempt == x.attempt
		h.dequeue(old)
	}
	put(&h.assigned, k, x)
}

func (w *worker) dequeue(x *assigned) {
	if i := slices.Index(w.queue, x); i >= 0 {
		w.queue = slices.Delete(w.queue, i, i+1)
	}
}

// dropQueued forgets the attempts that came over a connection that has ended. The worker may have dropped them.
func (w *worker) dropQueued(conn step.Conn) {
	w.queue = slices.DeleteFunc(w.queue, func(x *assigned) bool { return x.conn == conn })
}

func (v *privateTasks) workerSent(e *sim.Event, h *taskHost, peer sim.HostID, space decode.Key, m *decode.TaskMessage) {
	k := assignKey{space, peer, m.ID}
	x, s := h.assigned[k], h.serviceOf(k)
	if s != nil && m.Type == "want-input" {
		v.onInput(e, h, s, m)
	}
	if x == nil || m.Type != "decline" && m.Type != "result" {
		return
	}
	if s != nil {
		v.checkAnswer(e, h, s, m)
	}
	h.endService(k)
	if h.dequeue(x); m.Type == "decline" {
		x.declined = true
		return
	}
	v.totals.results++
	v.checkOperandSigned(e, x, m.Claim)
	if v.p.consent.Check(); x.unwanted && v.consents[hostSpace{e.Host, x.space.ID}] != allowed {
		v.p.consent.Fail(report.On(e, e.Host, peer).Space(x.space.ID),
			"host %d gave host %d the result of a job that finished after its user had withdrawn consent", e.Host, peer)
	}
}

// onStarted checks a step of a private job that a host starts.
func (v *privateTasks) onStarted(e *sim.Event, h *taskHost, n *step.Note) {
	requester, name := sim.HostOf(n.Peer), string(n.Data)
	j := &job{own: requester == 0, space: n.Op, share: 100}
	if j.own {
		j.attempt = h.attempts[uint64(n.N)]
	} else if j.assigned = h.assigned[assignKey{n.Op, requester, uint64(n.N)}]; j.assigned != nil {
		j.attempt = j.assigned.attempt
	}
	if !model.IsGraphKind(v.kernelInfo(name).Kind) {
		h.starting = j
	} else {
		v.countStep(e, j)
		v.checkNotIdle(e.Host, e.Key.At)
		h.workedAt = e.Key.At
	}
	if j.own {
		return
	}
	v.Checked++
	v.checkTaskConsent(e, h, n.Op, requester)
	j.share = v.checkLimits(e, h, n.Op, v.kernelInfo(name).Kind)
	x := j.assigned
	if x == nil {
		v.p.requesterRight.Check()
		v.p.requesterRight.Fail(report.On(e, e.Host, requester), "host %d started a job for host %d, which had not asked for it", e.Host, requester)
		return
	}
	v.checkNotCancelled(e, x, requester)
	if !x.started {
		x.started = true
		v.countStart(h)
		v.checkQueueOrder(e, h, x, requester)
		v.recordRequester(e, x, requester)
	}
}

// countStep counts a step that a host computes for an honest requester.
func (v *privateTasks) countStep(e *sim.Event, j *job) {
	if a := j.attempt; a != nil {
		a.started++
		if v.executions += a.stepWeight(); j.own {
			v.ownWork += a.stepWeight()
			v.checkRefereeSteps(e, a, a.started)
		}
	}
}

func (v *privateTasks) checkTaskConsent(e *sim.Event, h *taskHost, space decode.Key, requester sim.HostID) {
	why := ""
	switch state := v.consents[hostSpace{e.Host, space}]; {
	case state == never:
		why = "its user never gave consent"
	case state != allowed:
		why = "its user had withdrawn consent"
	case !slices.ContainsFunc(h.terms[space], (*termsRequest).heeded):
		why = "its user never set terms"
	}
	if v.p.consent.Check(); why != "" {
		v.p.consent.Fail(report.On(e, e.Host, requester).Space(space), "host %d ran a job for host %d although %s", e.Host, requester, why)
	}
}

// checkQueueOrder checks that no attempt of the same job name and a higher priority was ready to start.
func (v *privateTasks) checkQueueOrder(e *sim.Event, h *taskHost, x *assigned, requester sim.HostID) {
	h.dequeue(x)
	now := e.Key.At
	h.queue = slices.DeleteFunc(h.queue, func(y *assigned) bool { return !y.attempt.awaited(now) })
	if len(h.queue) == 0 {
		return
	}
	v.p.priorityOrder.Check()
	for _, y := range h.queue {
		if y.priority > x.priority && y.space == x.space && y.job.name == x.job.name && y.at < now {
			v.p.priorityOrder.Fail(report.On(e, e.Host, requester, y.attempt.task.host),
				"host %d started a job of priority %d while task %s of priority %d waited", e.Host, x.priority, y.attempt.task, y.priority)
			return
		}
	}
}

// checkNotCancelled checks that a worker starts nothing for an attempt that it knows, or should know, to be over.
func (v *privateTasks) checkNotCancelled(e *sim.Event, x *assigned, requester sim.HostID) {
	p, now := v.p.noWorkAfterEnd, e.Key.At
	if x.cancelled {
		p.Check()
		p.Fail(report.On(e, e.Host, requester), "host %d started a job that host %d had told it to cancel", e.Host, requester)
		return
	}
	if x.attempt == nil || x.attempt.life != v.History.Lives[requester] || x.attempt.task.state != taskFailed || x.attempt.role == step.TaskProbed {
		p.Check()
		return
	}
	switch t := x.attempt.task; {
	case now <= t.endedAt+v.crossing(requester, e.Host):
		p.Check()
	default:
		// A connection that the requester has closed still delivers the assignment, and can carry no cancellation.
		isClosed := v.History.Conns.Open(e.Host, x.conn) == nil || v.History.Conns.Open(requester, x.attempt.sentOn) == nil
		mayBeUnderWay := x.attempt.cancelled || isClosed || v.History.Truth.Disturbed(x.attempt.at, now)
		p.FailUnless(v.excuse.cancellation.If(mayBeUnderWay), t.violation(now, e.Host).Event(e.ID()),
			"host %d did not tell host %d that task %s had ended at %v, and it started a job for it",
			t.host, e.Host, t, t.endedAt)
	}
}

// crossing bounds the time that a frame takes over an open link.
func (v *privateTasks) crossing(a, b sim.HostID) time.Duration {
	if n := &v.History.Truth.Net; n.Between != nil {
		return n.Between(a, b) + v.History.Truth.Node.StepCPU
	}
	return v.History.Truth.Net.Latency + v.History.Truth.Node.StepCPU
}

// onRevocationApplied records whose rights a host knows an honest user to have revoked.
func (v *privateTasks) onRevocationApplied(h *taskHost, o *model.Operation) {
	if r := v.History.RequestOf(o); o.Honest && r != nil {
		for _, identity := range r.Named {
			put(&h.revoked, spaceIdentity{r.Space, identity}, o)
		}
	}
}

// recordRequester checks the pass of an attempt that starts. The user's rights are checked at the end, when all rights
// operations are known, unless the genesis settles the matter.
func (v *privateTasks) recordRequester(e *sim.Event, x *assigned, requester sim.HostID) {
	p := v.p.requesterRight
	switch {
	case x.badPass:
		p.Check()
		p.Fail(report.On(e, e.Host, requester), "host %d ran a job for host %d with a pass that user %s had not signed",
			e.Host, requester, decode.ShortID(x.user))
	case x.revocation == nil && x.space.HasRole(x.user, model.RoleMember, e.Key.At) == model.Yes:
		p.Check()
	default:
		v.suspects = append(v.suspects, suspectStart{x, report.On(e, e.Host, requester).Space(x.space.ID), e.Host, requester})
	}
}

// checkRequesterRights checks that the users for whom workers ran jobs had a role that may submit tasks.
func (v *privateTasks) checkRequesterRights() {
	p := v.p.requesterRight
	for _, x := range v.suspects {
		r := x.revocation
		switch {
		case x.space.HasRole(x.user, model.RoleMember, truth.Forever) == model.No:
			p.Check()
			p.Fail(x.at, "host %d ran a job for user %s of host %d, who never had the right to submit tasks", x.worker, decode.ShortID(x.user), x.requester)
		case r == nil:
			p.Check()
		default:
			p.FailUnless(v.excuse.revocation.If(!x.space.Removes(r, x.user)), x.at.Ops(r.ID),
				"host %d ran a job for user %s of host %d after it had applied revocation %s", x.worker, decode.ShortID(x.user), x.requester, r)
		}
	}
}
