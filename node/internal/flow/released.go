package flow

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Programs written against v0.6 can reach these methods through package overlay. The node no longer uses them, so each answers from
// the nearest measurement that it still makes.

// IsDelayed reports whether answers keep waiting in a queue.
func (a *Access) IsDelayed(now time.Duration) bool {
	return a.IsSlow(now) && a.slowDelay >= queueTarget
}

// HasLongQueue is IsDelayed.
func (a *Access) HasLongQueue(now time.Duration) bool { return a.IsDelayed(now) }

// IsNarrow reports whether the link has lately carried no more than the first window.
func (a *Access) IsNarrow() bool { return a.window.limit() <= initialWindow }

// IsStalled reports whether a whole initial window is under way, and all of it on silent paths.
func (a *Access) IsStalled(base, now time.Duration) bool {
	return a.unanswered() >= initialWindow && a.awaited(base, now) == 0
}

// NeedsProbes reports whether much has been sent since the last request.
func (a *Access) NeedsProbes(time.Duration) bool { return a.window.needsProbe() }

// SharedRoom returns the bytes that the shared window still allows.
func (a *Access) SharedRoom() int {
	return a.window.limit() - int(min(a.window.sent-a.window.confirmed, maxWindow))
}

// UnqueuedAt returns when the latest request that has met no queue was sent.
func (a *Access) UnqueuedAt() time.Duration { return a.promptSince }

// NoteStored is Reserve.
func (a *Access) NoteStored(now time.Duration) { a.Reserve(now) }

// IsSpreading is IsReserved.
func (a *Access) IsSpreading(now time.Duration) bool { return a.IsReserved(now) }

// Hear has no effect. The overlay watches its probes itself.
func (a *Access) Hear(*Request, time.Duration) {}

// ObserveRoundTrip has no effect. Only the requests of a Path are measured.
func (a *Access) ObserveRoundTrip(step.Addr, time.Duration, time.Duration) {}

// IsCrowded reports whether the node's own link is congested, and not only with the requests of this path.
func (p *Path) IsCrowded(now time.Duration) bool {
	return p.access.IsCongested(now) && p.access.inFlight() > p.inFlight()
}

// IsDistant reports whether even the fastest answer on a path has been slow.
func (p *Path) IsDistant() bool { return p.leastDelay >= queueTarget }

// IsLate reports whether a probe is waiting in a queue.
func (p *Path) IsLate(now time.Duration) bool {
	return slices.ContainsFunc(p.pending, func(r Request) bool { return r.key.Kind == Probe && now >= r.sentAt+p.leastDelay+queueTarget })
}

// IsLagging reports whether the peer is late, and may be pushed nothing more.
func (p *Path) IsLagging(now time.Duration) bool { return p.IsLate(now) && p.RoomForPushes(now) <= 0 }

// HasLagged reports whether an answer on the path has met a queue.
func (p *Path) HasLagged(time.Duration) bool { return p.hasQueued }

// PushRoom is RoomForPushes.
func (p *Path) PushRoom(_ bool, now time.Duration) int { return p.RoomForPushes(now) }
