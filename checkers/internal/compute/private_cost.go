package compute

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"math/bits"
	"slices"
	"time"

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

// undisturbed reports whether nobody cheated or failed in a round: its hosts were honest and agreed, none was convicted or declined, each
// confirmed its job in time, and no lease can have expired.
func (v *privateTasks) undisturbed(s *settlement) bool {
	attempts := s.attempts[s.round.first:]
	if s.round.interrupted || len(attempts) == 0 || v.hosts[s.task.host].failed {
		return false
	}
	var output []byte
	return !slices.ContainsFunc(attempts, func(a *attempt) bool {
		if len(a.results) > 0 && a.role != step.TaskProbed {
			if output == nil {
				output = a.results[0].Output
			}
			if !bytes.Equal(output, a.results[0].Output) {
				return true
			}
		}
		return v.mayHaveFailed(a, s.at) || v.isConvicted(a) || a.peer != 0 && v.History.Truth.Disturbed(a.at, s.at)
	})
}

// isConvicted reports whether a requester has convicted an attempt's worker. Even an honest one may be, for its rounding.
func (v *privateTasks) isConvicted(a *attempt) bool {
	return a.peer != 0 && v.hosts[a.task.host].convicted[spaceIdentity{a.task.space.ID, v.workerOf(a)}] != nil
}

// mayHaveFailed reports whether a requester may have given up an attempt by a time, because of what its worker did or is.
func (v *privateTasks) mayHaveFailed(a *attempt, now time.Duration) bool {
	answeredAt, space := now, a.task.space
	if len(a.results) > 0 && a.role != step.TaskProbed && a.results[0].hasData {
		answeredAt = a.results[0].at
	}
	if a.declined != "" || answeredAt >= a.at+a.task.lease() || a.confirmedLate(now) {
		return true
	}
	return a.peer != 0 && (!v.History.Truth.Host(a.peer).Honest || space.Sealed() && space.MayLoseRights(v.workerOf(a)))
}

// countSound counts the attempts of a round that gave the requester no reason to ask anybody else.
func (v *privateTasks) countSound(s *settlement) (sound int) {
	t, output := s.task, sha256.Sum256(s.output)
	for _, a := range s.attempts[s.round.first:] {
		dissents := len(a.results) > 0 && a.role != step.TaskProbed && !bytes.Equal(a.results[0].Output, output[:])
		hadBadPath := a.peer != 0 && v.History.Truth.UndisturbedSince(t.host, a.peer, a.at, s.at) != a.at
		if !dissents && !v.isConvicted(a) && !hadBadPath && !v.mayHaveFailed(a, s.at) {
			sound++
		}
	}
	return sound
}

// executionsExcuse returns why a round may have taken more executions than the most that its strategy needs, or nil. Without
// a referee, each attempt that is not sound explains only one more.
func (v *privateTasks) executionsExcuse(s *settlement, most int) *report.Excuse {
	switch {
	case v.undisturbed(s):
		return nil
	case s.round.interrupted:
		return v.excuse.hostDown
	case !s.task.mayNeedReferee():
		return v.excuse.failedAttempts.If(v.countSound(s) <= most)
	}
	return cmp.Or(
		v.excuse.failedAttempts.If(v.countSound(s) < len(s.attempts)-s.round.first),
		v.excuse.failedJob.If(v.hosts[s.task.host].failed),
	)
}

// checkExecutions checks how many workers, probes and referees a result took.
func (v *privateTasks) checkExecutions(s *settlement) {
	t, p := s.task, v.p.executionBound
	if t.spec == nil {
		p.Skip(skipNoSpec)
		return
	}
	most := 2
	if !t.mayNeedReferee() {
		most = t.spec.Needed()
	} else if t.spec.Verify == model.VerifySpotCheck && t.reopened {
		most++ // a revised output is refereed, whether or not there was a probe
	}
	if n := len(s.attempts) - s.round.first; n <= most {
		p.Check()
	} else {
		p.FailUnless(v.executionsExcuse(s, most), s.violation().Want("at most %d", most).Got("%d", n),
			"host %d started too many executions for %s task %s, more than cheating or failed workers explain", t.host, t.spec.Verify, t)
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
	default:
		excuse := cmp.Or(v.excuse.atLimit.If(h.manyTransfers), v.excuse.repeatedInput.If(v.repeated[k.task.job.input]))
		p.FailUnless(excuse, report.On(e, e.Host, k.from).Want("an offset of at least %d", arrived-windowBytes).Got("%d", m.Offset),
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
