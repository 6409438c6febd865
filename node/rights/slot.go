package rights

import (
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// ledger tells of learned operations what the journal keeps anyway.
type ledger interface {
	signed(i uint32) (author, chain, seq uint32) // seqs come one by one, so that they fit
	line(chain uint32) []uint32                  // by seq-1: the first that came; it only grows
	operation(i uint32) *op.Operation
	deed(i uint32) *op.Deed
}

// slot is what is known of an operation. It is put together when asked for, and not kept.
type slot struct {
	run
	author, chain, seq uint32
}

// run is operations in a row with the same rights operations in their past, whoever wrote them. A rights operation is a run alone.
type run struct {
	from uint32 // the first of them
	set  uint32 // handle of the rights operations in the past of each, itself included
	rule uint32 // 1 + its number among the rights operations, 0 for the others
}

// runs are ascending.
type runs []run

func (s *space) slot(i uint32) slot {
	author, chain, seq := s.ledger.signed(i)
	return slot{s.runs.of(i), author, chain, seq}
}

// add takes in the next operation.
func (r *runs) add(next run) {
	if n := len(*r); n == 0 || (*r)[n-1].set != next.set || (*r)[n-1].rule != next.rule {
		*r = append(*r, next)
	}
}

// of is the run that holds an operation: the last one, for the most part.
func (r runs) of(i uint32) run {
	if last := r[len(r)-1]; last.from <= i {
		return last
	}
	return r.search(i)
}

func (r runs) search(i uint32) run {
	return r[sort.Search(len(r), func(k int) bool { return r[k].from > i })-1]
}
