package sim

import (
	"math"
	"slices"
)

// The events of one instant do not happen in the order of their keys. An input that waited for its host is handled within a
// later entry of that host, and an event may cause another with a smaller key. So a run with Config.Until goes on until it
// has handled that very key, or the instant is over.

const reachedUntil = "the event asked for was reached"

// isOfHost reports whether a host can have scheduled an event with the key.
func (k Key) isOfHost() bool { return k.Src != 0 && k.Src != math.MaxUint32 }

// latest returns the greatest key of an entry within which the event with this key may happen.
func (k Key) latest() Key {
	if !k.isOfHost() {
		return k
	}
	return Key{k.At, math.MaxUint32, math.MaxUint32}
}

// stopAfterStep ends the run if Config.Until names a step.
func (w *World) stopAfterStep(key Key) {
	if until := w.cfg.Until; until != nil && *until == key && key.isOfHost() {
		w.stop(reachedUntil)
	}
}

// stopAfterEntry ends the run if Config.Until names an entry that has been dispatched, unless that waits for its host.
func (w *World) stopAfterEntry(key Key, to HostID) {
	if key != *w.cfg.Until {
		return
	}
	x := w.hosts[to].extra
	if x == nil || !slices.ContainsFunc(x.inbox, func(e entry) bool { return e.key() == key }) {
		w.stopAfterStep(key)
	}
}

// hasReachedUntil reports whether the run has ended at Config.Until, so that no waiting input may follow.
func (w *World) hasReachedUntil() bool { return w.done && w.stopReason == reachedUntil }

// nearsUntil reports whether the current window may have the event of Config.Until, after which no shard may go on.
func (g *engine) nearsUntil() bool {
	until := g.w.cfg.Until
	return until != nil && until.isOfHost() && g.last.At >= until.At
}
