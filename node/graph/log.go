package graph

import (
	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Log numbers operations densely, from 0 and for good. A node's journal does so anyway, which saves the graph a list and a table.
type Log interface {
	Number(id op.ID) (uint32, bool)
	Op(number uint32) *op.Operation
}

// ownLog is the Log of a graph that stands alone.
type ownLog struct {
	ops []*op.Operation
	at  crdt.Table
}

func (l *ownLog) Number(id op.ID) (uint32, bool) {
	return l.at.Find(crdt.Hash(&id), func(n uint32) bool { return l.ops[n].ID == id })
}

func (l *ownLog) Op(number uint32) *op.Operation { return l.ops[number] }

// number is that of an operation which is to be applied.
func (g *Graph) number(o *op.Operation) uint32 {
	if n, ok := g.log.Number(o.ID); ok {
		return n
	}
	l, own := g.log.(*ownLog)
	if !own {
		panic("graph: an operation is applied that the log does not hold")
	}
	l.at.Add(crdt.Hash(&o.ID), func(n uint32) uint64 { return crdt.Hash(&l.ops[n].ID) })
	l.ops = append(l.ops, o)
	return uint32(len(l.ops) - 1)
}
