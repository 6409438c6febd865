package model

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Work identifies the request in a measure of delay, which begins when its client made it. A nil request is unknown work.
func (r *Request) Work() delays.Work {
	if r == nil {
		return delays.Work{}
	}
	return delays.Work{Host: r.Host, Request: r.ID, Kind: r.Kind, Op: r.Op, Begin: r.At - r.Queued}
}

// TaskWork identifies a task that a host began at some time. If a request asked for it, the time for which that waited for the
// host counts too.
func TaskWork(id [32]byte, host sim.HostID, at time.Duration, r *Request) delays.Work {
	w := delays.Work{Host: host, Op: id, Begin: at}
	if r != nil {
		w.Request, w.Kind = r.ID, r.Kind
		w.Begin -= r.Queued
	}
	return w
}

// CauseOfDenial returns what a denial means for a measure of delay. Whether it was rightful is checked elsewhere.
func CauseOfDenial(code step.DenialCode) delays.Cause {
	switch code {
	case step.DenyDeadline:
		return delays.Deadline
	case step.DenyNoQuorum:
		return delays.NoQuorum
	case step.DenyCancelled:
		return delays.Cancelled
	}
	return delays.Denied
}

// CauseAt returns the cause of unfinished work at a host. Outside the core, nothing counts as late.
func (b *History) CauseAt(h sim.HostID, cause delays.Cause) delays.Cause {
	if cause.Late() && !b.Truth.InCore(h) {
		return delays.OutsideCore
	}
	return cause
}

// WhyUnfinished returns why a request lacks an awaited reply at the end of the run.
func (b *History) WhyUnfinished(r *Request) delays.Cause {
	cause := delays.Open
	switch {
	case r.FirstStatus == step.Denied:
		cause = CauseOfDenial(r.DenialCode)
	case r.FirstStatus == step.Shown && r.IsRemote(): // the outcome "unknown"
		cause = delays.NoQuorum
	case r.HostDown:
		cause = delays.HostDown
	}
	return b.CauseAt(r.Host, cause)
}

// SendableAt returns when other hosts could first be asked for a request's sake. A node sends a write only once its own disk
// has it, and accepts it in that step. In a burst that is long after the request, since each write has a commit of its own.
// So deadlines for the work of other hosts count from here. The delivery checker bounds the wait for the reply.
func (r *Request) SendableAt() time.Duration {
	if r.FirstStatus == step.Accepted && !r.IsRemote() {
		return r.RepliedAt
	}
	return r.At
}

// AwaitsDurability reports whether a request is a write, or may have been one, that was not reported durable.
func (r *Request) AwaitsDurability() bool {
	switch {
	case r.DurableAt != 0, r.Traits.ReadOnly:
		return false
	case r.FirstStatus == step.Shown:
		return r.IsRemote()
	case r.FirstStatus == step.Accepted:
		return r.Op != [32]byte{}
	}
	return true
}
