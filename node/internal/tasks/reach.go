package tasks

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// A worker whose tab is closed still counts as willing, and a link to it may look open for a while. So that it costs a
// task neither a lease nor a retry, a worker confirms each job at once, and one that does not is replaced.

// maxReplaced is how many replaced attempts a requester remembers.
const maxReplaced = 256

// outOfReach reports whether an attempt's worker has shown no sign of life in time, while another could take its place.
func (ts *Tasks) outOfReach(a *attempt) bool {
	t := a.task
	isOverdue := a.confirmBy != 0 && ts.now.Mono >= a.confirmBy && a.request.IsOverdue(timing.TaskReach, ts.now.Mono)
	return isOverdue && !t.slowLinks && slices.Contains(t.attempts, a) && ts.drawUntried(t) != nil
}

// expectConfirmation starts the wait for a link to a worker, or for its first message.
func (ts *Tasks) expectConfirmation(a *attempt) { a.confirmBy = ts.now.Mono + timing.TaskReach }

// confirm tells a requester that its job is queued. A request for the input says the same.
func (ts *Tasks) confirm(a *assignment, l *overlay.Link) {
	if l.Version >= wire.V5 && (a.input == nil || a.input.ended()) {
		ts.reply(a, message{Type: msgTaken})
	}
}

// replace ends an attempt whose worker is out of reach.
func (ts *Tasks) replace(a *attempt) {
	ts.fail(a, false)
	ts.markAbsent(a.worker)
	ts.replaced = append(ts.replaced, a)
	if len(ts.replaced) > maxReplaced {
		ts.replaced = slices.Delete(ts.replaced, 0, 1)
	}
}

// onLateSign takes a new link to a peer, with the id 0, or its message about an attempt that has ended. If that shows a
// replaced worker to be alive, the network is merely slow. The task then gives each worker its whole lease, or it might
// replace one after the other and never finish.
func (ts *Tasks) onLateSign(peer step.Addr, id uint64) {
	ts.markPresent(peer)
	for _, a := range ts.replaced {
		if a.worker.terms.Addr == peer && (id == 0 || id == a.id) {
			a.task.slowLinks = true
		}
	}
}
