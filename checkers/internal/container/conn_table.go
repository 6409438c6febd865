package container

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// ConnTable maps a host's connections to values. Every packet needs a lookup, and with thousands of hosts that misses
// the CPU cache. Open addressing with linear probing costs one memory access where a Go map costs three. A pointer into
// the table is valid until the next Add or Remove.
type ConnTable[T any] struct {
	slots []connSlot[T] // a power of two, at most 3/4 of them used
	Len   int
}

type connSlot[T any] struct {
	conn  step.Conn
	used  bool
	value T
}

// probe returns the slot that holds a connection, or the free one in which it belongs.
func (t *ConnTable[T]) probe(c step.Conn) int {
	mask := len(t.slots) - 1
	i := int(c) & mask
	for t.slots[i].used && t.slots[i].conn != c {
		i = (i + 1) & mask
	}
	return i
}

// Get returns the value of a connection, or nil if there is none.
func (t *ConnTable[T]) Get(c step.Conn) *T {
	if t.Len > 0 {
		if s := &t.slots[t.probe(c)]; s.used {
			return &s.value
		}
	}
	return nil
}

// Add returns the value of a connection, creating it if necessary.
func (t *ConnTable[T]) Add(c step.Conn) *T {
	if v := t.Get(c); v != nil {
		return v
	}
	if t.Len++; 4*t.Len > 3*len(t.slots) {
		old := t.slots
		t.slots = make([]connSlot[T], max(8, 2*len(old)))
		for _, s := range old {
			if s.used {
				t.slots[t.probe(s.conn)] = s
			}
		}
	}
	s := &t.slots[t.probe(c)]
	s.conn, s.used = c, true
	return &s.value
}

// Remove deletes a connection, and reinserts those that may have probed past its slot.
func (t *ConnTable[T]) Remove(c step.Conn) {
	if t.Get(c) == nil {
		return
	}
	t.Len--
	for i := t.probe(c); t.slots[i].used; i = (i + 1) & (len(t.slots) - 1) {
		s := t.slots[i]
		if t.slots[i] = (connSlot[T]{}); s.conn != c {
			t.slots[t.probe(s.conn)] = s
		}
	}
}

// Conns lists the connections, ascending.
func (t *ConnTable[T]) Conns() (all []step.Conn) {
	for _, s := range t.slots {
		if s.used {
			all = append(all, s.conn)
		}
	}
	slices.Sort(all)
	return all
}
