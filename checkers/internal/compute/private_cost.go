package compute

import (
	"bytes"
	"math/bits"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// chunkBytes is the size of the chunks of inputs and outputs.
const chunkBytes = 16 << 10

// transferKey identifies, at its receiver, the transfer of one input or output.
type transferKey struct {
	task *task
	from sim.HostID
	hash decode.Key
}

// undisturbed reports whether nobody cheated or failed in a round: its hosts were honest and agreed, none declined, each
// confirmed its job in time, and no lease can have expired.
func (v *privateTasks) undisturbed(s *settlement) bool {
	attempts := s.attempts[s.round.first:]
	if s.round.interrupted || len(attempts) == 0 || v.hosts[s.task.host].failed {
		return false
	}
	var output []byte
	return !slices.ContainsFunc(attempts, func(a *attempt) bool {
		answeredAt := s.at
		if len(a.results) > 0 && a.role != step.TaskProbed {
			r := a.results[0]
			if output == nil {
				output = r.Output
			}
			if !bytes.Equal(output, r.Output) {
				return true
			}
			if r.hasData {
				answeredAt = r.at
			}
		}
		return a.peer != 0 && !v.History.Truth.Host(a.peer).Honest || a.declined != "" || answeredAt >= a.at+s.task.lease() ||
			a.confirmedLate(s.at) ||
			a.peer != 0 && (v.History.Truth.Disturbed(a.at, s.at) || a.task.space.Sealed() && a.task.space.MayLoseRights(v.workerOf(a)))
	})
}

// checkExecutions checks how many workers, probes and referees a result took.
func (v *privateTasks) checkExecutions(s *settlement) {
	t, p := s.task, v.p.executionBound
	if t.spec == nil {
		p.Skip(skipNoSpec)
		return
	}
	if !v.undisturbed(s) {
		p.Skip("a host cheated, failed or was slow")
		return
	}
	most := 2
	if t.spec.Verify == model.VerifyQuorum {
		most = t.spec.Needed()
	} else if t.spec.Verify == model.VerifySpotCheck && t.reopened {
		most++ // a revised output is refereed, whether or not there was a probe
	}
	if p.Check(); len(s.attempts)-s.round.first > most {
		p.Fail(s.violation().Want("at most %d", most).Got("%d", len(s.attempts)-s.round.first),
			"host %d started too many executions for %s task %s, although nobody cheated or failed", t.host, t.spec.Verify, t)
	}
}

func (v *privateTasks) checkBisectionRound(e *sim.Event, t *task, n int) {
	v.mostRounds, t.activeAt = max(v.mostRounds, n), e.Key.At
	most := bits.Len(uint(max(t.job.steps, 1)-1)) + 3
	if v.p.bisectionRounds.Check(); n > most {
		v.p.bisectionRounds.Fail(t.violation(e.Key.At).Event(e.ID()).Want("at most %d", most).Got("%d", n),
			"host %d took too many rounds to bisect the %d steps of task %s", t.host, t.job.steps, t)
	}
}

// checkRefereeSteps checks how many steps the referee of a bisection is given, or has started on the requester's device.
func (v *privateTasks) checkRefereeSteps(e *sim.Event, a *attempt, steps int) {
	t := a.task
	if t.strategy() != model.VerifyBisection {
		return
	}
	v.refereeShare = max(v.refereeShare, float64(steps)/float64(t.spec.Steps))
	if v.p.refereeOneStep.Check(); steps > 1 {
		v.p.refereeOneStep.Fail(t.violation(e.Key.At, a.peer).Event(e.ID()), "host %d had its referee compute more than one step of task %s", t.host, t)
	}
}

// checkChunk checks that a chunk from an honest host does not repeat what arrived more than a window ago.
func (v *privateTasks) checkChunk(e *sim.Event, h *taskHost, k transferKey, size uint64, m *decode.TaskMessage) {
	if !v.History.Truth.Host(k.from).Honest {
		return
	}
	p, arrived, end := v.p.transferResumes, h.transfers[k], m.Offset+uint64(len(m.Data))
	windowBytes := uint64(h.limit(truth.TransferWindow)) * chunkBytes
	switch {
	case m.Offset+windowBytes >= arrived:
		p.Check()
	case h.manyTransfers || v.repeated[k.task.job.input]:
		p.Skip("displaced by other transfers")
		arrived = m.Offset
	default:
		p.Check()
		p.Fail(report.On(e, e.Host, k.from).Want("an offset of at least %d", arrived-windowBytes).Got("%d", m.Offset),
			"host %d was sent bytes for task %s again that it already had from host %d", e.Host, k.task, k.from)
		arrived = m.Offset
	}
	switch {
	case m.Offset > arrived:
	case end >= size:
		delete(h.transfers, k)
	default:
		put(&h.transfers, k, max(arrived, end))
		h.manyTransfers = h.manyTransfers || len(h.transfers) > h.limit(truth.PartialTransfers)
	}
}
