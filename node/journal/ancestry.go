package journal

import (
	"iter"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// ancestry caches the causal past of one entry, as far back as it has been queried.
type ancestry struct {
	of, downTo uint32
	set        bitset // complete for indices from downTo on
}

// Before reports whether entry a is in the causal past of entry b. Consecutive queries with the same b cost one pass
// over the entries between b and the lowest a. That suits a revocation, which queries each chain of its targets. The pass
// stops at the first ancestor that follows a in an unforked chain, so the age of a matters only if its chain has ended.
func (l *Log) Before(a, b uint32) bool {
	p := &l.ancestry
	if p.of != b {
		p.of, p.downTo = b, b
		clear(p.set)
	}
	for ; p.downTo > a; p.downTo-- { // parents have lower indices
		if p.downTo == b || p.set.has(p.downTo) {
			e := l.Entries[p.downTo]
			if e.Chain == l.Entries[a].Chain && l.chains[e.Chain].fork == 0 {
				return true
			}
			for c := range l.Causes(e) {
				p.set.set(c)
			}
		}
	}
	return p.set.has(a)
}

// closure is a version together with its causal past.
type closure struct {
	version []op.ID
	tops    []uint32
	set     bitset
}

// In reports whether an operation is in the causal closure of a version. A version is given by its heads, all of which
// must be admitted (see Holds). The last closure is cached, and is extended if the next version contains it, as one
// writer's successive versions do. A query then costs one lookup.
func (l *Log) In(o *op.Operation, version []op.ID) bool {
	if !slices.Equal(version, l.closure.version) {
		l.computeClosure(version)
	}
	i, ok := l.index.find(o.ID, l.Entries)
	return ok && l.closure.set.has(i)
}

// InForkedChain reports whether an operation is admitted, and its chain has two operations with one seq.
func (l *Log) InForkedChain(o *op.Operation) bool {
	i, ok := l.index.find(o.ID, l.Entries)
	return ok && l.chains[l.Entries[i].Chain].fork != 0
}

// Past iterates over the causal closure of a version, parents first. It yields nothing unless the log holds the
// version.
func (l *Log) Past(version []op.ID) iter.Seq[*Entry] {
	return func(yield func(*Entry) bool) {
		if !l.Holds(version) {
			return
		}
		l.computeClosure(version)
		for i := range uint32(l.Count()) {
			if l.closure.set.has(i) && !yield(l.Entry(i)) {
				return
			}
		}
	}
}

// Holds reports whether all operations of a version are admitted.
func (l *Log) Holds(version []op.ID) bool {
	for _, id := range version {
		if _, ok := l.index.find(id, l.Entries); !ok {
			return false
		}
	}
	return true
}

func (l *Log) computeClosure(version []op.ID) {
	old := l.closure.tops
	var tops []uint32
	for _, id := range version {
		if i, ok := l.index.find(id, l.Entries); ok {
			tops = append(tops, i)
		}
	}
	// A head of the old closure has no descendant within it, so a path to it meets no other member first. The new
	// closure therefore contains the old one iff the walk reaches every old head.
	if l.walk(tops, old) < len(old) {
		clear(l.closure.set)
		l.walk(tops, nil)
	}
	l.closure.version = append(l.closure.version[:0], version...)
	l.closure.tops = tops
}

// walk adds the closure of tops to the cached set, and returns how many of the old heads it reached.
func (l *Log) walk(tops, old []uint32) (touched int) {
	clear(l.visited)
	stack := l.stack[:0]
	visit := func(i uint32) {
		if l.closure.set.has(i) {
			if !l.visited.has(i) && slices.Contains(old, i) {
				l.visited.set(i)
				touched++
			}
			return
		}
		l.closure.set.set(i)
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
