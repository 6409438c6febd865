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
	"github.com/lifegraph-os/lgos-sim/sim"
)

// idleThreshold is how long a worker may be idle while it knows of a task for which it was selected.
const idleThreshold = time.Second

// idleTracker records each worker's idle intervals and when it learned of each task.
type idleTracker struct {
	idleSince    map[sim.HostID]time.Duration // absent while the host computes
	intervals    map[sim.HostID][]sim.Window  // since the last boot, of at least idleThreshold
	learnedAt    map[assignment]time.Duration // when the host applied the task
	acceptedAt   map[assignment]time.Duration // when it applied the requester's acceptance or close
	begun        map[assignment]bool
	taken        assignment // the latest; its job is the next to run
	everWithdrew map[hostSpace]bool
}

// assignment is a task at one host.
type assignment struct {
	host sim.HostID
	task decode.Key
}

func newIdleTracker() idleTracker {
	return idleTracker{
		idleSince: map[sim.HostID]time.Duration{}, intervals: map[sim.HostID][]sim.Window{},
		learnedAt: map[assignment]time.Duration{}, acceptedAt: map[assignment]time.Duration{},
		begun: map[assignment]bool{}, everWithdrew: map[hostSpace]bool{},
	}
}

// startJob ends a host's idle interval, if it is idle.
func (l *idleTracker) startJob(h sim.HostID, at time.Duration) {
	if since, idle := l.idleSince[h]; idle && at-since >= idleThreshold {
		l.intervals[h] = append(l.intervals[h], sim.Window{Begin: since, End: at})
	}
	delete(l.idleSince, h)
}

// checkIdleWorkers checks that no selected worker was idle while it knew of a task that it had not started (TASK-1). It
// ignores workers selected only by an extension.
func (d *taskLiveness) checkIdleWorkers(t *model.Operation) bool {
	p := d.props.noIdleWorker
	ta, ok := model.DecodeArgs[model.TaskArgs](d.History.CBOR, t)
	if !ok {
		return true
	}
	for _, device := range d.lottery(d.space, nil, d.space.PastOf(t), t, ta.Workers) {
		offer := d.offers[device][0]
		k := assignment{offer.Host, t.ID}
		if _, knows := d.idle.learnedAt[k]; !knows {
			continue
		}
		w, wasIdle := d.idleTime(k)
		if !wasIdle || d.idle.begun[k] || d.signed[taskDevice{t.ID, device}] {
			p.Check()
			continue
		}
		if !d.failUnless(p, d.idleExcuse(t, offer, w), taskViolation(t, k.host), t,
			"was not started by selected device %s of host %d, which was idle from %v to %v", decode.ShortID(device), k.host, w.Begin, w.End) {
			return false
		}
	}
	return true
}

// idleTime returns an interval in which a host was idle while it knew of an unsettled task. It prefers one that no fault explains.
func (d *taskLiveness) idleTime(k assignment) (idle sim.Window, found bool) {
	from, until := d.idle.learnedAt[k], d.end.At
	if request := d.lastConsent[hostSpace{k.host, d.space.ID}]; request != nil {
		from = max(from, request.RepliedAt)
	}
	if accepted, ever := d.idle.acceptedAt[k]; ever {
		until = accepted
	}
	intervals := d.idle.intervals[k.host]
	if since, isIdle := d.idle.idleSince[k.host]; isIdle {
		intervals = append(slices.Clip(intervals), sim.Window{Begin: since, End: d.end.At})
	}
	for _, w := range intervals {
		w.Begin, w.End = max(w.Begin, from), min(w.End, until)
		if w.End-w.Begin < idleThreshold {
			continue
		}
		idle, found = w, true
		if !d.mayIdle(k.host, w.Begin, w.End) {
			break
		}
	}
	return idle, found
}

// idleExcuse returns why the host of an offer may have left a task waiting during an interval, or nil.
func (d *taskLiveness) idleExcuse(t, offer *model.Operation, idle sim.Window) *report.Excuse {
	h, x := offer.Host, d.excuse
	k, user := assignment{h, t.ID}, hostSpace{h, d.space.ID}
	request, learned := d.lastConsent[user], d.idle.learnedAt[k]
	hasConsent := request != nil && request.FirstStatus == step.Accepted && !d.idle.everWithdrew[user]
	return cmp.Or(
		x.invalidated.If(d.selectionUnknown(t)),
		x.rights.If(d.space.MayLoseRights(t.Author) || d.space.MayLoseRights(offer.Author) || d.mayLackRight(h, offer.Author)),
		x.oldRelease.If(!d.knowsTask(h, t)),
		x.noKey.If(!d.readsTask(h, t, learned)),
		x.hostDown.If(!d.stable(h, offer.At) || d.bootedAt[h] > learned),
		x.failedJob.If(d.jobFailed[h] || d.served.failures[k] > 0),
		x.unwilling.If(!hasConsent || d.limited[h]),
		x.busy.If(d.ranPrivate[h]),
		x.paused.If(d.mayIdle(h, idle.Begin, idle.End)),
	)
}

// mayIdle reports whether a worker's own faults excuse it from starting a task in [from, to]. After one, it may have to
// repeat a commit or a download.
func (d *taskLiveness) mayIdle(h sim.HostID, from, to time.Duration) bool {
	clock := d.History.Truth.Clock(h, truth.Storage|truth.Jobs)
	return clock.Paused(from, to) && to < clock.Uninterrupted(from, idleThreshold+d.History.Truth.Node.Retry)
}
