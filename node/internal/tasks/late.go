package tasks

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// A lease may end only because the job is long. The task then asks another worker, but does not cancel the attempt: it is
// late. A late attempt has failed and is no load, but takes its place again if its result arrives while its link lasts.

// lateLeases is for how many further leases a worker starts the next steps of a job that it has begun. The requester may
// be gone, and never cancel it.
const lateLeases = 1 << maxLeaseDoublings

// endLease fails an attempt whose time is up, and keeps it as a late one if its worker may be computing.
func (ts *Tasks) endLease(a *attempt) {
	a.worker.retryAt = ts.now.Mono + timing.TaskSilent
	a.worker.silent = true
	if !ts.mayBeComputing(a) || !ts.hasRoomForLate(a.worker) {
		ts.fail(a, true)
		return
	}
	a.late = &lateness{question: a.question, wasReferee: a == a.task.referee}
	ts.late = append(ts.late, a)
	ts.stopWaiting(a)
	ts.detach(a, true)
}

// lateness is what a late attempt needs to take its place again.
type lateness struct {
	question   *message
	wasReferee bool
}

// mayBeComputing reports whether a task's worker was sent its whole job, over a link that is open, and has not answered.
func (ts *Tasks) mayBeComputing(a *attempt) bool {
	isInputRequested := len(a.input) <= chunkSize || int(a.upload.reached) == len(a.input)
	isSent := isInputRequested && !ts.holdsFor(a) && ts.cfg.Overlay.Link(a.conn) != nil
	return isSent && a.claim == nil && a.known == nil
}

// hasRoomForLate bounds the late attempts, and the links that they keep open, like those that are awaited.
func (ts *Tasks) hasRoomForLate(w *worker) bool {
	counts := map[*worker]int{w: 1}
	for _, a := range ts.late {
		counts[a.worker]++
	}
	return counts[w] <= maxLoad && len(counts) <= ts.cfg.Limits.Of(limits.BusyWorkersLimit)
}

// keepLateLinks keeps the links of late attempts open. One that is lost ends its attempts, since a worker that is asked
// again may start from the beginning.
func (ts *Tasks) keepLateLinks() {
	ts.releaseLate(func(a *attempt) bool { return ts.cfg.Overlay.Link(a.conn) == nil })
	for _, a := range ts.late {
		ts.cfg.Overlay.Await(a.worker.terms.Addr, ts.out)
	}
}

func (ts *Tasks) releaseLate(isOver func(*attempt) bool) {
	for _, a := range slices.Clone(ts.late) {
		if isOver(a) {
			ts.release(a)
		}
	}
}

// fromLateWorker handles a message about a late attempt.
func (ts *Tasks) fromLateWorker(a *attempt, m *message) {
	successor := a.successor()
	isSuperseded := successor != nil && successor.claim != nil
	switch {
	case m.Type == msgTaken:
	case m.Type != msgResult, isSuperseded, !ts.capable(a.task, a.worker):
		ts.release(a)
	default:
		if successor != nil {
			ts.fail(successor, false)
		}
		ts.reinstate(a)
		ts.onResult(a, m)
	}
}

// successor returns the attempt beside which a late one cannot count, or nil. A task has one referee, and a user one vote.
func (a *attempt) successor() *attempt {
	if a.late.wasReferee {
		return a.task.referee
	}
	for _, other := range a.task.attempts {
		if other.worker.owner == a.worker.owner {
			return other
		}
	}
	return nil
}

// reinstate undoes the end of a late attempt's lease.
func (ts *Tasks) reinstate(a *attempt) {
	t := a.task
	if a.late.wasReferee {
		t.referee = a
	} else {
		t.attempts = append(t.attempts, a)
	}
	t.failures--
	ts.await(a, a.late.question)
	ts.late = without(ts.late, a)
	a.late = nil
	a.confirmBy = 0
	a.worker.retryAt = ts.now.Mono
	a.worker.silent = false
	ts.touch(t)
}

// isAbandoned reports whether a worker should start nothing more for another node's job.
func (ts *Tasks) isAbandoned(a *assignment) bool {
	if a.begun {
		return ts.sinceLeaseEnded(a) >= lateLeases*a.lease
	}
	return ts.sinceLeaseEnded(a) >= 0
}
