package compute

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// busyBytes returns how many bytes of the states of unanswered jobs allow a worker to call itself busy.
func (h *taskHost) busyBytes() uint64 { return uint64(h.limit(truth.JobBytes)) / 2 }

// mayBeBusy reports whether a worker is at least halfway to one of its limits on unanswered jobs.
func (h *taskHost) mayBeBusy() bool {
	return len(h.unanswered) > min(h.limit(truth.QueuedJobsPerUser), h.limit(truth.QueuedJobs))/2 || h.owedBytes > h.busyBytes()
}

// server is what an honest host owes to requesters during one boot.
type server struct {
	serving    []*service
	unanswered map[assignKey]uint64 // the jobs of all requesters, with the bytes of their states
	owedBytes  uint64               // the sum of those
	running    int                  // jobs and downloads of private and public tasks on its device
	workedAt   time.Duration        // when it last finished one, or computed a graph job
}

// service is a job that an honest worker has from an honest requester, until it answers or may forget it.
type service struct {
	*attempt
	key    assignKey
	conn   step.Conn
	epochs []byte

	heardOn step.Conn // of the requester's last message about it

	lease, expires time.Duration
	size, arrived  uint64        // of the input; arrived <= size
	pulling        bool          // it has asked for a chunk
	version        []decode.Key  // the heads of a graph job
	missing        []decode.Key  // of a graph job: the heads of its version that the worker has not applied
	readyAt        time.Duration // since when it has all that the job needs; truth.Forever until then

	fetchFailed, fetched, jobFailed bool
}

// refusal is a decline without a cause. A loss of rights excuses it too, which is known at the end.
type refusal struct {
	*attempt
	at     report.Violation
	reason string
	excuse *report.Excuse
}

func (h *taskHost) serviceOf(k assignKey) *service {
	i := slices.IndexFunc(h.serving, func(s *service) bool { return s.key == k })
	if i < 0 {
		return nil
	}
	return h.serving[i]
}

// beginService records an assignment. A repeated one changes nothing for a worker that still has the job.
func (v *privateTasks) beginService(e *sim.Event, h *taskHost, k assignKey, x *assigned, m *decode.TaskMessage, repeated bool) {
	_, owed := h.unanswered[k]
	if !owed {
		states := min(m.Job.Size, h.busyBytes()) * uint64(x.job.steps+1)
		put(&h.unanswered, k, states)
		h.owedBytes += states
	}
	if repeated || x.attempt == nil {
		return
	}
	s := &service{attempt: x.attempt, key: k, conn: x.conn, heardOn: x.conn, epochs: m.Epochs, size: m.Job.Size, readyAt: truth.Forever}
	s.lease = time.Duration(m.Lease) * time.Millisecond
	s.expires = e.Key.At + s.lease
	s.arrived = uint64(len(m.Data))
	var in graphInput
	if model.IsGraphKind(v.kernelInfo(x.job.name).Kind) {
		s.missing = []decode.Key{{}} // for ever, unless the version is known
		if v.History.CBOR.Unmarshal(m.Data, &in) == nil {
			s.missing = nil
		}
	}
	for _, head := range in.Version {
		s.version = append(s.version, decode.ToKey(head))
	}
	s.missing = append(s.missing, s.version...)
	h.serving = append(h.serving, s)
	v.noteReady(e.Host, s, e.Key.At)
}

// noteReady records when a worker first has a job's whole input, its operand and, for a graph job, its version.
func (v *privateTasks) noteReady(host sim.HostID, s *service, now time.Duration) {
	s.missing = slices.DeleteFunc(s.missing, func(id decode.Key) bool {
		return v.History.Ops[id] != nil && v.History.HasApplied(host, v.History.Ops[id])
	})
	if s.arrived != s.size || len(s.missing) > 0 {
		return
	}
	if len(s.version) > 0 && v.History.AwaitsPayloads(host, s.task.space, s.version) {
		return
	}
	mark(&s.execution.ready, now) // each chunk of an operand postpones that
	if v.hasOperand(host, s.attempt) {
		s.readyAt = min(s.readyAt, now)
	}
}

// endService records that a worker has answered an attempt, or has been told to drop it.
func (h *taskHost) endService(k assignKey) {
	h.owedBytes -= h.unanswered[k]
	delete(h.unanswered, k)
	h.serving = slices.DeleteFunc(h.serving, func(s *service) bool { return s.key == k })
}

// onServiceJobDone records the outcome of a job or a download on a host's device.
func (v *privateTasks) onServiceJobDone(h *taskHost, j *job, done *step.JobDone) {
	i := slices.IndexFunc(h.serving, func(s *service) bool { return s.attempt == j.serves })
	if i < 0 {
		return
	}
	s := h.serving[i]
	if j.fetches == nil {
		grew := s.job.steps > 1 && uint64(len(done.Out)) > s.size
		s.jobFailed = s.jobFailed || done.Err != "" || len(done.Out) > model.MaxTaskInput || grew
		return
	}
	hash := sha256.Sum256(done.Out)
	s.fetched = done.Err == "" && bytes.Equal(hash[:], j.fetches)
	s.fetchFailed = !s.fetched
}

// checkNotIdle checks that a host has not been idle while it had all that a job needs. It must be called before each
// event that ends such a time.
func (v *privateTasks) checkNotIdle(host sim.HostID, now time.Duration) {
	h := &v.hosts[host]
	h.serving = slices.DeleteFunc(h.serving, func(s *service) bool {
		p, t := v.p.workerServes, s.task
		from, until := max(s.readyAt, h.workedAt), min(now, s.expires)
		if s.started >= s.job.steps { // only the result is left to send
			from = max(from, v.hasCreditSince(host, s.conn))
		}
		rests := func(r *termsRequest) bool { return r.terms.Share < 100 }
		switch {
		case h.running > 0 || from == truth.Forever || until < v.History.Truth.Clock(host, truth.Timers).Deadline(from, slack):
			if now >= s.expires {
				p.Check() // it was busy, or waiting for data, for the whole lease
			}
			return now >= s.expires
		case v.History.Conns.Open(host, s.heardOn) == nil && !v.History.Truth.Works(host, truth.Clocks, s.at-slack, now):
			p.Skip("the job's link is lost, and its lease may have ended by the wall clock")
		default:
			excuse := v.excuse.unwilling.If(slices.ContainsFunc(h.terms[t.space.ID], rests))
			p.FailUnless(excuse, t.violation(from, host).Known(v.closedLinkDefect(host, s)).Want("at once").Got("not in %v", until-from),
				"host %d had a whole job of task %s of host %d and nothing else to do, and neither ran it, answered nor declined", host, t, t.host)
		}
		return true
	})
}

// checkAnswer checks a worker's result or decline.
func (v *privateTasks) checkAnswer(e *sim.Event, h *taskHost, s *service, m *decode.TaskMessage) {
	p, t := v.p.workerServes, s.task
	at := t.violation(e.Key.At, e.Host).Event(e.ID())
	if s.fetched || m.Reason == "model" && !s.fetchFailed {
		v.p.downloadCompletes.Check()
	}
	switch {
	case m.Type == "result", m.Reason == "model" && s.fetchFailed, m.Reason == "failed" && s.jobFailed:
		p.Check()
	case m.Reason == "busy" && h.mayBeBusy():
		p.Check()
	case s.job.hasOperand() && (m.Reason == "busy" || m.Reason == "limits") && v.mayDropOperands(e.Host, t.space.ID):
		p.Check()
	case m.Reason == "model":
		v.p.downloadCompletes.Fail(at, "host %d declined task %s of host %d for lack of its model, although no download had failed", e.Host, t, t.host)
	case m.Reason == "failed" && model.IsGraphKind(v.kernelInfo(s.job.name).Kind): // task-graph-answer has the reference
	case v.rosterOf(t.space).borrowed[e.Host]:
		p.Skip(borrowedAddress)
	default:
		v.refusals = append(v.refusals, refusal{s.attempt, at, m.Reason, v.declineExcuse(e.Host, s, e.Key.At)})
	}
}

// declineExcuse returns why a host may decline a job now, apart from rights, or nil.
func (v *privateTasks) declineExcuse(host sim.HostID, s *service, now time.Duration) *report.Excuse {
	h, t := &v.hosts[host], s.task
	kind := v.kernelInfo(s.job.name).Kind // that of a probe, or of a task that the node submitted, is not the task's
	if !v.offers(host, t, now) || !v.termsInForce(host, t.space.ID)[0].AllowsKind(kind) {
		return v.excuse.unwilling
	}
	return cmp.Or(
		v.excuse.hostDown.If(v.lastConsent[hostSpace{host, t.space.ID}].Life != h.life),
		v.excuse.diskFault.If(v.History.MayHaveLostDisk(host, 0)),
		v.excuse.noKey.If(t.space.Sealed() && !v.hasKeysOf(host, s)),
		v.excuse.oldRelease.If(!truth.ReleaseIn(v.History.Truth.Host(host), h.life).Fixed),
	)
}

// hasKeysOf reports whether a host's own user is signed in, and certainly has the keys of a sealed job.
func (v *privateTasks) hasKeysOf(host sim.HostID, s *service) bool {
	user := v.History.Truth.Host(host).Identity
	lacks := func(e *model.KeyEpoch) bool {
		return !v.History.HasKey(user, e, func(o *model.Operation) bool { return v.History.HasApplied(host, o) })
	}
	epochs, known := s.task.space.NamedEpochs(s.epochs)
	return v.History.SignedIn(host) == user && known && !slices.ContainsFunc(epochs, lacks)
}

// checkRefusals reports the declines without a cause.
func (v *privateTasks) checkRefusals() {
	p := v.p.workerServes
	for _, x := range v.refusals {
		t := x.task
		hadRights := t.space.MayWrite(t.user, truth.Forever) == model.Yes && t.space.MayWrite(v.workerOf(x.attempt), truth.Forever) == model.Yes
		p.FailUnless(cmp.Or(x.excuse, v.excuse.rights.If(!hadRights)), x.at,
			"host %d declined task %s of host %d as %q, although it was willing and able", x.peer, t, t.host, x.reason)
	}
}
