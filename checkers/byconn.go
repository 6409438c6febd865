package checkers

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// byConn holds something for each connection of a host. Every packet asks, and among thousands of hosts finds its own in main memory
// only: this table, open addressing with linear probing, reads one place there where a map reads three. A pointer into it is valid
// until it is added to or removed from.
type byConn[T any] struct {
	slots []connSlot[T] // a power of two of them, at most 3/4 taken
	n     int
}

type connSlot[T any] struct {
	conn  step.Conn
	taken bool
	value T
}

// place is where a connection is, or belongs.
func (t *byConn[T]) place(c step.Conn) int {
	mask := len(t.slots) - 1
	i := int(c) & mask
	for t.slots[i].taken && t.slots[i].conn != c {
		i = (i + 1) & mask
	}
	return i
}

// get is nil of a connection that it has not.
func (t *byConn[T]) get(c step.Conn) *T {
	if t.n > 0 {
		if s := &t.slots[t.place(c)]; s.taken {
			return &s.value
		}
	}
	return nil
}

// add is get that makes what is not there.
func (t *byConn[T]) add(c step.Conn) *T {
	if v := t.get(c); v != nil {
		return v
	}
	if t.n++; 4*t.n > 3*len(t.slots) {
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

// remove drops a connection, and places anew those that may have gone past it.
func (t *byConn[T]) remove(c step.Conn) {
	if t.get(c) == nil {
		return
	}
	t.n--
	for i := t.place(c); t.slots[i].taken; i = (i + 1) & (len(t.slots) - 1) {
		s := t.slots[i]
		if t.slots[i] = (connSlot[T]{}); s.conn != c {
			t.slots[t.place(s.conn)] = s
		}
	}
}

// conns lists the connections, ascending.
func (t *byConn[T]) conns() (all []step.Conn) {
	for _, s := range t.slots {
		if s.taken {
			all = append(all, s.conn)
		}
	}
	slices.Sort(all)
	return all
}
