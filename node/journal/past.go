package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Before tells whether entry a is in the causal past of entry b. It walks back from b, as far as indices and clocks allow.
func (l *Log) Before(a, b uint32) bool {
	if a >= b { // causes are admitted first
		return false
	}
	ea := l.Entries[a]
	clear(l.visited)
	stack := append(l.stack[:0], b)
	found := false
walk:
	for len(stack) > 0 {
		e := l.Entries[stack[len(stack)-1]]
		stack = stack[:len(stack)-1]
		for _, c := range l.Causes(e) {
			if c == a {
				found = true
				break walk
			}
			if c > a && l.Entries[c].Op.Clock > ea.Op.Clock && !l.visited.has(c) {
				l.visited.set(c)
				stack = append(stack, c)
			}
		}
	}
	l.stack = stack[:0]
	return found
}

// closure is a version's causal past and the version itself.
type closure struct {
	version []op.ID
	tops    []uint32
	set     bitset
}

// In tells whether an operation is in the causal closure of a version, the version being named by the operations at its
// top, all of which must be here (Holds). The closure of the version last asked for is kept, and grown where the next one contains it, as the versions that one
// writer sees do; then a question costs a look-up.
func (l *Log) In(o *op.Operation, version []op.ID) bool {
	if !slices.Equal(version, l.cut.version) {
		l.cutTo(version)
	}
	i, ok := l.index.find(o.ID, l.Entries)
	return ok && l.cut.set.has(i)
}

// Holds tells whether all operations of a version are admitted.
func (l *Log) Holds(version []op.ID) bool {
	for _, id := range version {
		if _, ok := l.index.find(id, l.Entries); !ok {
			return false
		}
	}
	return true
}

func (l *Log) cutTo(version []op.ID) {
	old := l.cut.tops
	var tops []uint32
	for _, id := range version {
		if i, ok := l.index.find(id, l.Entries); ok {
			tops = append(tops, i)
		}
	}
	// A top of the old closure has no descendant within it, so that a path to it meets no other member first: the new
	// closure contains the old one iff the walk touches every old top.
	if l.walk(tops, old) < len(old) {
		clear(l.cut.set)
		l.walk(tops, nil)
	}
	l.cut.version = append(l.cut.version[:0], version...)
	l.cut.tops = tops
}

// walk adds the closure of tops to the set, and counts how many of the old tops it touched.
func (l *Log) walk(tops, old []uint32) (touched int) {
	clear(l.visited)
	stack := l.stack[:0]
	visit := func(i uint32) {
		if l.cut.set.has(i) {
			if !l.visited.has(i) && slices.Contains(old, i) {
				l.visited.set(i)
				touched++
			}
			return
		}
		l.cut.set.set(i)
		stack = append(stack, i)
	}
	for _, i := range tops {
		visit(i)
	}
	for len(stack) > 0 {
		e := l.Entries[stack[len(stack)-1]]
		stack = stack[:len(stack)-1]
		for _, c := range l.Causes(e) {
			visit(c)
		}
	}
	l.stack = stack[:0]
	return touched
}
