package compute

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// waitingOffer is an offer of a host's own that it holds without its parents in some boot.
type waitingOffer struct {
	host sim.HostID
	life uint32
	id   decode.Key
}

func (c *Checker) noteWaitingOffer(e *sim.Event, o *model.Operation) {
	if o != nil && o.Host == e.Host && o.Kind == "compute.offer" {
		c.waitingOffers = append(c.waitingOffers, waitingOffer{e.Host, e.Life, o.ID})
	}
}

// consentDefect returns the known defect that explains why a host works without consent, or nil.
func (c *Checker) consentDefect(e *sim.Event) *truth.KnownGap {
	if !slices.ContainsFunc(c.waitingOffers, func(w waitingOffer) bool { return w.host == e.Host && w.life == e.Life }) {
		return nil
	}
	return truth.GapIn(c.History.Truth.Host(e.Host), e.Life, truth.ForgetsWithdrawals)
}

// overdueDefect returns the known defect that explains an attempt of an overdue task, or nil.
func (v *privateTasks) overdueDefect(a *attempt) *truth.KnownGap {
	t := a.task
	if defect := v.sleepDefect(t, a.at); defect != nil {
		return defect
	}
	if !t.interrupted || a.at > max(v.bootedAt[t.host], v.History.SessionAt(t.host, a.at).From)+slack {
		return nil
	}
	return truth.GapIn(v.History.Truth.Host(t.host), a.life, truth.ResumesOverdueTasks)
}

// sleepDefect returns the known defect that explains why a task is open after its deadline, or nil.
func (v *privateTasks) sleepDefect(t *task, now time.Duration) *truth.KnownGap {
	postponed := v.History.Truth.Clock(t.host, truth.MonotonicClock).Deadline(t.began, t.deadline()-t.began)
	if postponed == t.deadline() || now > v.History.Truth.Clock(t.host, truth.Commits).Deadline(postponed, slack) {
		return nil
	}
	return truth.GapIn(v.History.Truth.Host(t.host), v.hosts[t.host].life, truth.DeadlinesIgnoreSleep)
}

// gaveUpDefect returns the known defect that explains why a host did not try a task again after a failure, or nil.
func (c *Checker) gaveUpDefect(h sim.HostID, life uint32, hadFailed bool) *truth.KnownGap {
	if !hadFailed {
		return nil
	}
	return truth.GapIn(c.History.Truth.Host(h), life, truth.GivesUpTasks)
}

// silenceDefect returns the known defect that explains why a selected worker did not respond to a task, or nil.
func (c *Checker) silenceDefect(h sim.HostID, t *model.Operation) *truth.KnownGap {
	return cmp.Or(c.gaveUpDefect(h, c.History.Lives[h], c.served.failures[assignment{h, t.ID}] > 0), c.lostConsentDefect(h, t.Space.ID))
}

// lostConsentDefect returns the known defect by which a host has come back from a crash without the consent that its user had given
// again, or nil.
func (c *Checker) lostConsentDefect(h sim.HostID, space decode.Key) *truth.KnownGap {
	k := hostSpace{h, space}
	r := c.lastConsent[k]
	crashedWhileConsenting := r != nil && r.On && r.HostDown
	if !crashedWhileConsenting || !c.idle.everWithdrew[k] || c.reportedConsent[h] {
		return nil
	}
	return truth.GapIn(c.History.Truth.Host(h), r.Life, truth.ForgetsConsent)
}

// unservedDefect returns the known defect that explains why some workers did not serve a public task, or nil.
func (c *Checker) unservedDefect(workers []ableWorker) *truth.KnownGap {
	for _, w := range slices.Backward(workers) {
		if defect := c.gaveUpDefect(w.host, w.life, w.hadFailed); defect != nil {
			return defect
		}
	}
	return nil
}

// lateWorkDefect returns the known defect that explains work on a settled task, or nil.
func (c *Checker) lateWorkDefect(w lateWork) *truth.KnownGap {
	if !w.wasExtended {
		return nil
	}
	return truth.GapIn(c.History.Truth.Host(w.host), w.life, truth.RunsSettledTasks)
}

// unaskedDefect returns the known defect that explains why a private task failed before all workers were asked, or nil.
func (v *privateTasks) unaskedDefect(t *task) *truth.KnownGap {
	return truth.GapIn(v.History.Truth.Host(t.host), v.hosts[t.host].life, truth.RedrawsFailedWorkers)
}

// brokenDeviceDefect returns the known defect that explains why failed devices cost a private task its retries, or nil.
func (v *privateTasks) brokenDeviceDefect(t *task) *truth.KnownGap {
	return truth.GapIn(v.History.Truth.Host(t.host), v.hosts[t.host].life, truth.RetriesLostDevices)
}

// closedLinkDefect returns the known defect that explains why a worker's answer was not sent, or nil.
func (v *privateTasks) closedLinkDefect(worker sim.HostID, s *service) *truth.KnownGap {
	host, life := v.History.Truth.Host(worker), v.hosts[worker].life
	requester, protocol := v.History.Truth.Host(s.task.host), feature.TaskRelinking.Release()
	relinks := truth.Speaks(host, protocol, life) && truth.Speaks(requester, protocol, s.attempt.life)
	if relinks || v.History.Conns.Open(worker, s.heardOn) != nil {
		return nil
	}
	return truth.GapIn(host, life, truth.AnswersOnClosedLink)
}

// indexDefect returns the known defect by which a settlement has taken a false index for a tie, or nil.
func (v *privateTasks) indexDefect(s *settlement) *truth.KnownGap {
	return truth.GapIn(v.History.Truth.Host(s.task.host), s.life, truth.TrustsLastIndex)
}

// convictionDefect returns the known defect by which a requester overlooks a result that is wrong only in an index, or nil.
func (v *privateTasks) convictionDefect(a *attempt, isOnlyIndex bool) *truth.KnownGap {
	if !isOnlyIndex {
		return nil
	}
	return truth.GapIn(v.History.Truth.Host(a.task.host), a.life, truth.TrustsLastIndex)
}
