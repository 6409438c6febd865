package container

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// ConnTable holds something for each connection of a host. Every packet asks, and among thousands of hosts finds its own in main memory
// only: this table, open addressing with linear probing, reads one place there where a map reads three. A pointer into it is valid
// until it is added to or removed from.
type ConnTable[T any] struct {
	slots []connSlot[T] // a power of two of them, at most 3/4 taken
	Len   int
}

type connSlot[T any] struct {
	conn  step.Conn
	taken bool
	value T
}

// place is where a connection is, or belongs.
func (t *ConnTable[T]) place(c step.Conn) int {
	mask := len(t.slots) - 1
	i := int(c) & mask
	for t.slots[i].taken && t.slots[i].conn != c {
		i = (i + 1) & mask
	}
	return i
}

// Get is nil of a connection that it has not.
func (t *ConnTable[T]) Get(c step.Conn) *T {
	if t.Len > 0 {
		if s := &t.slots[t.place(c)]; s.taken {
			return &s.value
		}
	}
	return nil
}

// Add is get that makes what is not there.
func (t *ConnTable[T]) Add(c step.Conn) *T {
	if v := t.Get(c); v != nil {
		return v
	}
	if t.Len++; 4*t.Len > 3*len(t.slots) {
		old := t.slots
		t.slots = make([]connSlot[T], max(8, 2*len(old)))
		for _, s := range old {
			if s.taken {
				t.slots[t.place(s.conn)] = s
			}
		}
	}
	s := &t.slots[t.place(c)]
	s.conn, s.taken = c, true
	return &s.value
}

// Remove drops a connection, and places anew those that may have gone past it.
func (t *ConnTable[T]) Remove(c step.Conn) {
	if t.Get(c) == nil {
		return
	}
	t.Len--
	for i := t.place(c); t.slots[i].taken; i = (i + 1) & (len(t.slots) - 1) {
		s := t.slots[i]
		if t.slots[i] = (connSlot[T]{}); s.conn != c {
			t.slots[t.place(s.conn)] = s
		}
	}
}

// Conns lists the connections, ascending.
func (t *ConnTable[T]) Conns() (all []step.Conn) {
	for _, s := range t.slots {
		if s.taken {
			all = append(all, s.conn)
		}
	}
	slices.Sort(all)
	return all
}
