package compute

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A requester waits at least minReach for a worker's first message. If it has no link to the worker and could draw another,
// it waits at most maxReach.
const (
	minReach = time.Second
	maxReach = 5 * time.Second
)

// unsent reports whether the requester has not had a link on which to give the attempt to its worker.
func (a *attempt) unsent() bool { return a.peer != 0 && a.job.name == "" }

// confirmedLate reports whether the requester has waited so long for the worker's first message that it may have replaced it.
func (a *attempt) confirmedLate(now time.Duration) bool {
	return a.peer != 0 && cmp.Or(a.traffic.firstHeardAt, now) >= a.at+minReach
}

// merelySlow reports whether a worker that confirmed an attempt late, or never, may since have shown that it is alive.
func (v *privateTasks) merelySlow(a *attempt, now time.Duration) bool {
	return a.confirmedLate(now) &&
		(!v.History.Truth.Host(a.peer).Honest || a.traffic.heardAt != 0 || v.hosts[a.peer].up || v.bootedAt[a.peer] > a.at)
}

// answered reports whether an honest worker's whole output has reached the requester in time.
func (v *privateTasks) answered(a *attempt) bool {
	if len(a.results) == 0 || !v.History.Truth.Host(a.peer).Honest {
		return false
	}
	return a.results[0].timely && (a.results[0].hasData || a.traffic.outputEnd == a.results[0].Size)
}

// checkServed checks a task that fails for its deadline or its retries: it must not have left out workers that could
// have served it. Each other worker may cost it time and a retry, but only once.
func (v *privateTasks) checkServed(h *taskHost, t *task, at report.Violation, now time.Duration) {
	p := v.p.served
	since := max(t.began, h.learnedAt, v.History.SessionAt(t.host, now).From, h.crowdedAt)
	if t.repin != nil {
		since = max(since, t.repin.at)
	}
	quorum := t.strategy() == model.VerifyQuorum
	switch {
	case v.timersUnreliable(t, now):
		p.Skip(skipFault)
		return
	case since >= now || !v.attended(t, since) || h.crowded():
		p.Skip("requester signed out, crowded or still learning of workers")
		return
	case !quorum && (t.results > 0 || !v.refereesItself(t)):
		p.Skip(skipNoReferee)
		return
	}
	able := 0
	for _, c := range v.pool(h, t, since, now) {
		if v.willing(c.host, t, since) && v.History.Truth.UndisturbedSince(t.host, c.host, since, now) == since {
			able++
		}
	}
	spent, failures, answers := v.excusedCost(h, t, since, now)
	switch {
	case able == 0 || able+answers < t.spec.Needed():
		p.Skip("too few willing workers in reach that it had not asked")
	case t.code == step.DenyDeadline && since+spent+t.lease()+slack > now:
		p.Skip("no time to ask each worker once")
	case t.code == step.DenyNoQuorum && failures > t.spec.Retries:
		p.Skip("more workers failed than the task has retries")
	default:
		v.deaths = append(v.deaths, death{
			property: p, task: t, job: t.job, at: at.Known(truth.GapIn(v.History.Truth.Host(t.host), h.life, truth.RedrawsFailedWorkers)),
			why: "failed as " + string(t.code) + ", and had never asked honest, willing workers within reach that would have been enough",
		})
	}
}

// excusedCost returns the most time and retries that a task's attempts may have taken, one after the other, and how many
// honest workers have answered. From since on, a second attempt with one identity counts for nothing.
func (v *privateTasks) excusedCost(h *taskHost, t *task, since, now time.Duration) (spent time.Duration, failures, answers int) {
	slowNetwork := false // then an absent worker cannot be told from a slow one, and may get its whole lease
	var asked []decode.Key
	for _, a := range t.attempts[t.first:] {
		identity := v.workerOf(a)
		again := slices.Contains(asked, identity) && !v.rosterOf(t.space).borrowed[a.peer]
		if a.life != h.life || a.role != step.TaskAssigned || again && a.at > since {
			continue
		}
		asked = append(asked, identity)
		spent += max(a.traffic.heardAt-a.at, 0)
		switch {
		case v.answered(a):
			answers++
		case a.unsent() && a.at > since && t.lease() > maxReach && !slowNetwork:
			spent += maxReach
		case a.declined == "failed" && model.IsGraphKind(t.info.Kind): // the requester waits for a checkpoint that may explain it
			spent += 2 * slack
			failures++
		case a.declined != "":
			failures++
		default:
			spent += t.lease()<<min(failures, 3) + slack
			failures++
		}
		slowNetwork = slowNetwork || v.merelySlow(a, now)
	}
	return spent, failures, answers
}
