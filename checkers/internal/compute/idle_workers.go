package compute

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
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
// ignores workers selected only by an extension, users who ever withdrew consent, and time under a fault of the worker.
func (d *taskLiveness) checkIdleWorkers(t *model.Operation) bool {
	p := d.props.noIdleWorker
	ta, ok := model.DecodeArgs[model.TaskArgs](d.History.CBOR, t)
	if !ok {
		return true
	}
	if d.selectionUnknown(t) || d.space.MayLoseRights(t.Author) {
		p.Skip("task or offer may be invalidated")
		return true
	}
	for _, device := range d.lottery(d.space, nil, d.space.PastOf(t), t, ta.Workers) {
		offer := d.offers[device][0]
		k := assignment{offer.Host, t.ID}
		user := hostSpace{k.host, d.space.ID}
		request := d.lastConsent[user]
		learned, knows := d.idle.learnedAt[k]
		switch {
		case !knows:
			continue
		case !d.knowsTask(k.host, t):
			p.Skip(skipOldNode)
			continue
		case d.idle.begun[k] || d.signed[taskDevice{t.ID, device}]:
			p.Check()
			continue
		case !d.readsTask(k.host, t, learned):
			p.Skip(skipNoKey)
			continue
		case !d.stable(k.host, offer.At) || d.bootedAt[k.host] > learned:
			p.Skip(skipUnstable)
			continue
		case d.jobFailed[k.host] || d.served.failures[k] > 0 || d.shared[k.host] || d.idle.everWithdrew[user] ||
			request == nil || request.FirstStatus != step.Accepted || !d.mayWrite(offer.Author) || d.space.MayLoseRights(offer.Author):
			p.Skip(skipUnable)
			continue
		}
		from, until := max(learned, request.RepliedAt), d.end.At
		if accepted, ever := d.idle.acceptedAt[k]; ever {
			until = accepted
		}
		intervals := d.idle.intervals[k.host]
		if since, idle := d.idle.idleSince[k.host]; idle {
			intervals = append(intervals[:len(intervals):len(intervals)], sim.Window{Begin: since, End: d.end.At})
		}
		excused := false
		for _, w := range intervals {
			b, e := max(w.Begin, from), min(w.End, until)
			if e-b < idleThreshold {
				continue
			}
			if excused = d.mayIdle(k.host, b, e); !excused {
				p.Check()
				return d.fail(p, taskViolation(t, k.host), t,
					"was not started by selected device %s of host %d, which was idle from %v to %v", decode.ShortID(device), k.host, b, e)
			}
		}
		if excused {
			p.Skip(skipFault)
		} else {
			p.Check()
		}
	}
	return true
}

// mayIdle reports whether a worker's own faults excuse it from starting a task in [from, to]. After one, it may have to
// repeat a commit or a download.
func (d *taskLiveness) mayIdle(h sim.HostID, from, to time.Duration) bool {
	clock := d.History.Truth.Clock(h, truth.Storage|truth.Jobs)
	return clock.Paused(from, to) && to < clock.Uninterrupted(from, idleThreshold+d.History.Truth.Node.Retry)
}
