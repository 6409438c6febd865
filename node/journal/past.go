package journal

import (
	"iter"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// ancestry is the causal past of one entry, as far back as it was asked for.
type ancestry struct {
	of, downTo uint32
	set        bitset // whole from downTo on
}

// Before tells whether entry a is in the causal past of entry b. All questions about one b in a row cost one pass over the entries
// between it and the least a: a revoke asks about each chain of whom it names.
func (l *Log) Before(a, b uint32) bool {
	p := &l.ancestry
	if p.of != b {
		p.of, p.downTo = b, b
		clear(p.set)
	}
	for ; p.downTo > a; p.downTo-- { // causes are admitted first
		if p.downTo == b || p.set.has(p.downTo) {
			for c := range l.Causes(l.Entries[p.downTo]) {
				p.set.set(c)
			}
		}
	}
	return p.set.has(a)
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

// Past gives the entries in the causal closure of a version, causes first; none unless the log holds it.
func (l *Log) Past(version []op.ID) iter.Seq[*Entry] {
	return func(yield func(*Entry) bool) {
		if !l.Holds(version) {
			return
		}
		l.cutTo(version)
		for i := range uint32(l.Count()) {
			if l.cut.set.has(i) && !yield(l.Entry(i)) {
				return
			}
		}
	}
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
		for c := range l.Causes(e) {
			visit(c)
		}
	}
	l.stack = stack[:0]
	return touched
}
