package compute

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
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
	v.deaths = append(v.deaths, death{
		property: v.p.served, task: t, job: t.job, at: at.Known(v.unaskedDefect(t)), excuse: v.unservedExcuse(h, t, now),
		why: "failed as " + string(t.code) + ", and had never asked honest, willing workers within reach that would have been enough",
	})
}

// unservedExcuse returns why no requester could have had a task served by now, or nil.
func (v *privateTasks) unservedExcuse(h *taskHost, t *task, now time.Duration) *report.Excuse {
	since := max(t.began, h.learnedAt, v.History.SessionAt(t.host, now).From, h.crowdedAt)
	if t.repin != nil {
		since = max(since, t.repin.at)
	}
	needsReferee := t.mayNeedReferee() && (t.results > 0 || !v.refereesItself(t))
	excuse := cmp.Or(
		v.timerExcuse(t, now),
		v.absenceExcuse(t, since),
		v.excuse.atLimit.If(h.crowded()),
		v.excuse.noTime.If(since >= now),
		v.excuse.noReferee.If(needsReferee),
	)
	if excuse != nil {
		return excuse
	}
	able := 0
	for _, c := range v.pool(h, t, since, now) {
		if v.willing(c.host, t, since) && v.History.Truth.UndisturbedSince(t.host, c.host, since, now) == since {
			able++
		}
	}
	spent, failures, answers := v.excusedCost(h, t, since, now)
	return cmp.Or(
		v.excuse.fewWorkers.If(able == 0 || able+answers < t.spec.Needed()),
		v.excuse.noTime.If(t.code == step.DenyDeadline && since+spent+t.lease()+slack > now),
		v.excuse.failedAttempts.If(t.code == step.DenyNoQuorum && failures > t.spec.Retries),
	)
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
