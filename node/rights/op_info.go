package rights

import (
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// opSource provides the facts about indexed operations that the journal already stores.
type opSource interface {
	origin(i uint32) (author, chain, seq uint32) // seqs are consecutive, so they fit in 32 bits
	line(chain uint32) []uint32                  // by seq-1: the first operation to arrive; append-only
	operation(i uint32) *op.Operation
	deed(i uint32) *op.Deed
}

// opInfo describes one operation. It is assembled on demand and not stored.
type opInfo struct {
	run
	author, chain, seq uint32
}

// run is a sequence of consecutive operations, by any authors, with the same rights operations in their past. A rights
// operation forms a run of its own.
type run struct {
	from     uint32 // the first operation
	set      uint32 // handle of the rights operations in the past of each, including itself
	rightsOp uint32 // 1 + its number among the rights operations; 0 for writes
}

// runs is sorted by first operation.
type runs []run

func (s *space) opInfo(i uint32) opInfo {
	author, chain, seq := s.source.origin(i)
	return opInfo{s.runs.of(i), author, chain, seq}
}

// add appends the next operation, extending the last run if possible.
func (r *runs) add(next run) {
	if n := len(*r); n == 0 || (*r)[n-1].set != next.set || (*r)[n-1].rightsOp != next.rightsOp {
		*r = appendTight(*r, next)
	}
}

// of returns the run that contains an operation, which is usually the last.
func (r runs) of(i uint32) run {
	if last := r[len(r)-1]; last.from <= i {
		return last
	}
	return r.search(i)
}

func (r runs) search(i uint32) run {
	return r[sort.Search(len(r), func(k int) bool { return r[k].from > i })-1]
}
