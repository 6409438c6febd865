package graph

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Times gives each operation a time, by which last-writer-wins values order its writes before they look at its clock. No
// operation's time is less than that of a parent.
type Times interface {
	// Of returns the time of an operation in Unix milliseconds, or 0 for one of another space.
	Of(o *op.Operation) int64
	// Update takes account of the operations admitted since the last call, and returns those whose time has changed.
	Update() []op.ID
}

// OrderBy gives a graph its times, which must be 0 for the operations that it has. With nil, as in a new graph, all are 0.
func (g *Graph) OrderBy(times Times) { g.times = times }

// Time returns the time of an operation.
func (g *Graph) Time(o *op.Operation) int64 {
	if g.times == nil {
		return 0
	}
	return g.times.Of(o)
}

// LastWriter returns the operation whose writes win against those of the others. The log must hold them all.
func (g *Graph) LastWriter(ids []op.ID) op.ID {
	return slices.MaxFunc(ids, func(a, b op.ID) int {
		x, y := g.logged(a), g.logged(b)
		return cmp.Or(cmp.Compare(g.Time(x), g.Time(y)), cmp.Compare(x.Clock, y.Clock), a.Compare(b))
	})
}

func (g *Graph) logged(id op.ID) *op.Operation {
	n, _ := g.log.Number(id)
	return g.log.Op(n)
}

// write returns one of an operation's writes, as an effective one.
func (g *Graph) write(o *op.Operation, index uint8) crdt.Write {
	return crdt.Write{Op: o, Index: index, Time: g.Time(o)}
}

// UpdateTimes reorders the writes whose times have changed, and returns the number of their operations. Subscriptions are
// notified of all elements that these create or write, and Revisions reports them.
func (g *Graph) UpdateTimes() (operations int) {
	if g.times == nil {
		return 0
	}
	for _, id := range g.times.Update() {
		n, _ := g.log.Number(id)
		o := g.Effective(n)
		if o == nil {
			continue
		}
		operations++
		g.revised = append(g.revised, n)
		for i := range o.Mutations {
			g.reorder(g.write(o, uint8(i)))
		}
	}
	return operations
}

// reorder gives an effective write its new time.
func (g *Graph) reorder(w crdt.Write) {
	m := w.Mutation()
	e := g.element(&m.Element)
	g.touch(e)
	x := g.stateOf(e)
	if x == nil { // an implicit element stores no times
		return
	}
	w.Again = true
	switch m.Code {
	case op.CreateNode, op.CreateRelation, op.Move:
		if x.ends != nil {
			x.ends.Void(w)
			x.ends.Apply(w)
			g.reindex(e)
		}
	case op.Register, op.Metadata, op.MapPut, op.TreeMove, op.TreeRemove, op.ListInsert, op.ListMove, op.ListSet:
		value := g.property(&x.props, m, false)
		value.Void(w)
		value.Apply(w)
	}
}

// hashTimes returns a hash of the times of some operations, or nil if the graph has no times.
func (g *Graph) hashTimes(ops []Authored) []byte {
	if g.times == nil {
		return nil
	}
	times := make([]byte, 0, 8*len(ops))
	for _, x := range ops {
		times = binary.BigEndian.AppendUint64(times, uint64(g.Time(x.Op)))
	}
	hash := sha256.Sum256(times)
	return hash[:]
}
