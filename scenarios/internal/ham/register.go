// Package ham is a negative control: a register that resolves conflicts by GUN's rule (HAM), which trusts the writers'
// wall clocks. It runs on simulated hosts through the same trials as a register on whole LGOS nodes, to show that the
// properties of scenarios/internal/ham/lastwriter distinguish the two. It is not part of a node. It lives under scenarios because a
// trial needs the simulator, the checker and the node, and code under test may not import from here.
package ham

import (
	"bytes"
	"slices"
	"time"
	"unicode/utf16"
)

// Write is an update to one key of GUN's graph: a value, and the writer's clock time as its state.
type Write struct {
	Value []byte  // JSON as JSON.stringify writes it; null deletes
	State float64 // milliseconds since 1970
}

// Register is one key under GUN's rule, as implemented in gun 0.2020.1250 (ham in src/root.js).
type Register struct {
	Known Write // Value is nil until the first write
}

// Put applies a write at the host's clock time now. A write from the future is not stored: the caller must hold it in
// memory and put it again after wait milliseconds, which is capped at a browser's longest timer.
func (r *Register) Put(w Write, now float64) (kept bool, wait float64) {
	switch {
	case w.State > now:
		return false, min(w.State-now, 1<<31-1)
	case r.Known.Value == nil:
	case w.State < r.Known.State:
		return false, 0
	case w.State == r.Known.State && !greater(w.Value, r.Known.Value):
		return false, 0
	}
	r.Known = w
	return true, 0
}

// greater compares strings as JavaScript does, by UTF-16 code units: characters above U+FFFF sort before U+E000.
func greater(a, b []byte) bool {
	units := func(b []byte) []uint16 { return utf16.Encode(bytes.Runes(b)) }
	return slices.Compare(units(a), units(b)) > 0
}

// Clock generates the states of GUN's writes (src/state.js): the host's time in whole milliseconds, plus an increment
// for each further call in the same millisecond or after the clock went back.
type Clock struct{ last, more float64 }

// State returns the next state. Every call advances the clock, as a write does.
func (c *Clock) State(wall time.Duration) float64 {
	ms := float64(wall.Milliseconds())
	if c.last < ms {
		c.last, c.more = ms, 0
		return ms
	}
	c.more++
	c.last = ms + c.more/999
	return c.last
}
