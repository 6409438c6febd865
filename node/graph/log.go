package graph

import (
	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Log gives operations dense, permanent numbers from 0. A node's journal does so anyway, which saves the graph a list
// and a hash table.
type Log interface {
	Number(id op.ID) (uint32, bool)
	Op(number uint32) *op.Operation
}

// ownLog is the Log of a standalone graph.
type ownLog struct {
	ops   []*op.Operation
	index crdt.Table
}

func (l *ownLog) Number(id op.ID) (uint32, bool) {
	return l.index.Find(crdt.Hash(&id), func(n uint32) bool { return l.ops[n].ID == id })
}

func (l *ownLog) Op(number uint32) *op.Operation { return l.ops[number] }

// number returns the number of an operation that is about to be applied.
func (g *Graph) number(o *op.Operation) uint32 {
	if n, ok := g.log.Number(o.ID); ok {
		return n
	}
	l, own := g.log.(*ownLog)
	if !own {
		panic("graph: an operation is applied that the log does not hold")
	}
	l.index.Add(crdt.Hash(&o.ID), func(n uint32) uint64 { return crdt.Hash(&l.ops[n].ID) })
	l.ops = append(l.ops, o)
	return uint32(len(l.ops) - 1)
}
