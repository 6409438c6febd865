package sim

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// tab is what a browser does to a host in the background.
type tab struct {
	every   time.Duration // timers fire at multiples of it after from alone; 0 is a tab in front
	from    time.Duration
	hider   int // the window that hid it
	ticks   uint32
	held    []entry // timers that are due, and wait for the next tick
	frozen  time.Duration
	freezer int
}

// HideTab lets a host's timers fire only so often, all that are due together, as browsers do in a background tab, in this life and
// in others. They fire at once when the present window ends; until then the latest call holds.
func (w *World) HideTab(id HostID, every time.Duration) {
	t := &w.hosts[id].more().tab
	w.touch(id)
	t.every, t.from, t.hider = every, w.now, w.window
	if len(t.held) > 0 {
		w.tickAfter(id, every)
	}
}

// FreezeTab stops a host until the present window ends. What comes meanwhile waits for it, but it answers nobody who dials.
func (w *World) FreezeTab(id HostID) {
	h := &w.hosts[id]
	if !h.up {
		return
	}
	t := &h.more().tab
	if end := min(w.windows[w.window-1].Window.End, w.cfg.Plan.Calm); end > t.frozen {
		t.frozen, t.freezer = end, w.window
	}
	h.until = max(h.until, t.frozen)
}

// Disconnect ends all connections of a host that the present window froze, as silence does: both ends are told. If its tab was
// closed meanwhile there is nothing to end.
func (w *World) Disconnect(id HostID) {
	h := &w.hosts[id]
	if t := &h.more().tab; t.frozen <= w.now || t.freezer != w.window {
		return
	}
	for i := range h.conns {
		if c := &h.conns[i]; c.state == connOpen {
			w.tell(id, h, c, step.TimedOut)
			w.schedule(id, id, h.life, entry{at: int64(w.now), kind: evGone, arg: uint32(c.own), tag: uint8(step.TimedOut)})
			w.Count("connections lost", 1)
		}
	}
}

// hold keeps a timer that is due until the tab's next tick. It tells whether it must wait.
func (w *World) hold(id HostID, h *host, e *entry) bool {
	t := &h.extra.tab
	if t.every == 0 || h.extra.timers[e.arg].armed != e.ref {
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
	w.count(t.hider, "timers held up", 1)
	return true
}

// tickAfter sets the tab's next tick, in place of the one that was set.
func (w *World) tickAfter(id HostID, d time.Duration) {
	h := &w.hosts[id]
	h.extra.tab.ticks++
	w.schedule(id, id, h.life, entry{at: int64(w.now + d), kind: evTick, ref: h.extra.tab.ticks})
}

// tick fires the timers that waited for it, in the order in which they were due.
func (w *World) tick(id HostID, h *host, e *entry) {
	t := &h.extra.tab
	if t.ticks != e.ref {
		return
	}
	held, life := t.held, h.life
	t.held = nil
	for i := range held {
		if h.up && h.life == life {
			w.cur = Key{w.now, HostID(held[i].src), held[i].n}
			w.offer(id, h, &held[i])
		}
	}
}

// show brings a tab to the front again.
func (w *World) show(id HostID, h *host) {
	t := &h.extra.tab
	t.every, t.hider = 0, 0
	if len(t.held) > 0 {
		w.tickAfter(id, 0)
	}
}
