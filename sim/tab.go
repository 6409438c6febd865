package sim

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// tab is the state of a host's timer throttling and freezing as a background tab.
type tab struct {
	every       time.Duration // timers fire only at from + k·every; 0 for a foreground tab
	from        time.Duration
	hideCause   int // the fault window that hid the tab
	tickGen     uint32
	held        []entry // timers that are due and wait for the next tick
	frozenUntil time.Duration
	freezeCause int
}

// HideTab throttles a host's timers, as browsers do in a background tab: all due timers fire together, once per period.
// The throttling survives reboots, and a later call replaces it. When the current fault window ends, delayed timers
// fire immediately.
func (w *World) HideTab(id HostID, every time.Duration) {
	t := &w.hosts[id].ensureExtra().tab
	w.markAffected(id)
	t.every, t.from, t.hideCause = every, w.now, w.cause
	if len(t.held) > 0 {
		w.tickAfter(id, every)
	}
}

// FreezeTab suspends a host until the current fault window ends. Its inputs are queued meanwhile, and it does not
// answer dials.
func (w *World) FreezeTab(id HostID) {
	h := &w.hosts[id]
	if !h.up {
		return
	}
	t := &h.ensureExtra().tab
	if end := w.windowEnd(); end > t.frozenUntil {
		t.frozenUntil, t.freezeCause = end, w.cause
	}
	h.busyUntil = max(h.busyUntil, t.frozenUntil)
	if h.opening {
		w.Count("inputs held up", 1) // its next page
	}
}

// Disconnect times out all connections of a host that the current fault window froze, and notifies both endpoints. It
// does nothing if the tab has been closed since.
func (w *World) Disconnect(id HostID) {
	h := &w.hosts[id]
	if t := &h.ensureExtra().tab; t.frozenUntil <= w.now || t.freezeCause != w.cause {
		return
	}
	for i := range h.conns {
		if c := &h.conns[i]; c.state == connOpen {
			w.blame(id, h, c, endCause{EndFrozen, id, w.cause})
			w.notifyPeer(id, h, c, step.TimedOut)
			w.schedule(id, id, h.life, entry{at: int64(w.now), kind: evGone, arg: uint32(c.own), tag: uint8(step.TimedOut)})
			w.Count("connections lost", 1)
		}
	}
}

// throttleTimer defers a due timer to the tab's next tick if necessary, and reports whether it did.
func (w *World) throttleTimer(id HostID, h *host, e *entry) bool {
	t := &h.extra.tab
	if t.every == 0 || h.extra.timers[e.arg].gen != e.ref {
		return false
	}
	past := (w.now - t.from) % t.every
	if past == 0 {
		return false
	}
	if len(t.held) == 0 {
		w.tickAfter(id, t.every-past)
	}
	t.held = append(t.held, *e)
	w.count(t.hideCause, "timers held up", 1)
	return true
}

// tickAfter schedules the tab's next tick, replacing any pending one.
func (w *World) tickAfter(id HostID, d time.Duration) {
	h := &w.hosts[id]
	h.extra.tab.tickGen++
	w.schedule(id, id, h.life, entry{at: int64(w.now + d), kind: evTick, ref: h.extra.tab.tickGen})
}

// tick fires the deferred timers, in the order in which they became due.
func (w *World) tick(id HostID, h *host, e *entry) {
	t := &h.extra.tab
	if t.tickGen != e.ref {
		return
	}
	held, life := t.held, h.life
	t.held = nil
	for i := range held {
		if h.up && h.life == life && !w.hasReachedUntil() {
			w.cur = Key{w.now, HostID(held[i].src), held[i].n}
			w.offer(id, h, &held[i])
		}
	}
}

// unhideTab brings a tab back to the foreground.
func (w *World) unhideTab(id HostID, h *host) {
	t := &h.extra.tab
	t.every, t.hideCause = 0, 0
	if len(t.held) > 0 {
		w.tickAfter(id, 0)
	}
}
