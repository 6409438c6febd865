package crdt

import (
	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// List is a list with movable items (Kleppmann, "Moving elements in list CRDTs", 2020). Every position that an item has
// ever had is a character in a hidden text, and a last-writer-wins register selects the current one, so an item that is
// moved concurrently appears only once. The item's value is also last-writer-wins. A removal wins over a concurrent
// move.
type List struct {
	positions Text
	items     map[op.Dot]*item
	writes    uint32 // number of effective writes
}

type item struct {
	position, value Register
	inserted        bool // its insertion is effective
	removals        uint32
}

// Apply applies a mutation. An invalidated one still creates its position, as an anchor.
func (l *List) Apply(w Write) {
	m := w.Mutation()
	if (m.Code == op.ListInsert || m.Code == op.ListMove) && !w.Again {
		l.positions.Apply(Write{Op: w.Op, Author: w.Author, Index: w.Index})
	}
	if w.Void {
		return
	}
	l.writes++
	switch x := l.item(w); m.Code {
	case op.ListInsert:
		x.inserted = true
		x.position.Apply(w)
		x.value.Apply(w)
	case op.ListMove:
		x.position.Apply(w)
	case op.ListSet:
		x.value.Apply(w)
	case op.ListRemove:
		x.removals++
	}
}

// Void undoes a mutation.
func (l *List) Void(w Write) {
	l.writes--
	switch x := l.item(w); w.Mutation().Code {
	case op.ListInsert:
		x.inserted = false
		x.position.Void(w)
		x.value.Void(w)
	case op.ListMove:
		x.position.Void(w)
	case op.ListSet:
		x.value.Void(w)
	case op.ListRemove:
		x.removals--
	}
}

// item returns the item that a mutation creates or changes.
func (l *List) item(w Write) *item {
	d := itemOf(w.Op, w.Index)
	x := l.items[d]
	if x == nil {
		if l.items == nil {
			l.items = map[op.Dot]*item{}
		}
		x = new(item)
		l.items[d] = x
	}
	return x
}

func itemOf(o *op.Operation, index uint8) op.Dot {
	if m := &o.Mutations[index]; m.Code != op.ListInsert {
		return m.Dots[0]
	}
	return op.DotOf(o.ID, index)
}

// Item is a list item, identified by the insertion that created it.
type Item struct {
	ID    op.Dot
	Value cbor.RawMessage
}

// Items returns the list's items in order.
func (l *List) Items() []Item {
	var all []Item
	t := &l.positions
	for r := t.firstRun(); r != 0; r = t.next(r) {
		for c := t.runs[r].start; c <= t.runs[r].end(); c++ {
			s := t.spanOf(c)
			o := t.op(s.op).op
			id := itemOf(o, s.mutation)
			if x := l.items[id]; x != nil && x.inserted && x.removals == 0 && x.position.winner.writeRef == (writeRef{o, s.mutation}) {
				all = append(all, Item{id, x.value.winner.mutation().Value})
			}
		}
	}
	return all
}

// Behind returns the edit that inserts or moves something directly after an item, or to the front if id is nil. It
// returns false if there is no such item.
func (l *List) Behind(id *op.Dot) (op.TextEdit, bool) {
	t, e := &l.positions, op.TextEdit{Insert: true, Left: op.Anchor{Nil: true}, Right: op.Anchor{Nil: true}, N: 1}
	var left char
	if id != nil {
		x := l.items[*id]
		if x == nil || !x.inserted || x.removals > 0 {
			return e, false
		}
		e.Left = op.Anchor{Op: x.position.winner.op.ID, Offset: uint32(x.position.winner.index)}
		if left = t.charOf(&e.Left); left == 0 {
			return e, false // its position still waits for an origin
		}
	}
	if right := t.successor(left); right != 0 {
		e.Right = t.anchorOf(right)
	}
	return e, true
}

// Present reports whether there is any effective write. An emptied list is present.
func (l *List) Present() bool { return l.writes > 0 }

// AppendCBOR appends the array of values.
func (l *List) AppendCBOR(dst []byte) []byte {
	all := l.Items()
	dst = AppendHead(dst, MajorArray, uint64(len(all)))
	for i := range all {
		dst = append(dst, all[i].Value...)
	}
	return dst
}

func randomList(v Value, draw func(int) int) op.Mutation {
	l := v.(*List)
	all := l.Items()
	var behind *op.Dot
	if i := draw(len(all) + 1); i > 0 {
		behind = &all[i-1].ID
	}
	where, ok := l.Behind(behind)
	if !ok {
		where, _ = l.Behind(nil)
	}
	m := op.Mutation{Code: op.ListInsert, Value: randomValue(draw), Edits: []op.TextEdit{where}}
	if len(all) == 0 || draw(2) == 0 {
		return m
	}
	m.Dots = []op.Dot{all[draw(len(all))].ID}
	switch draw(4) {
	case 0:
		return op.Mutation{Code: op.ListRemove, Dots: m.Dots}
	case 1:
		return op.Mutation{Code: op.ListSet, Dots: m.Dots, Value: m.Value}
	}
	return op.Mutation{Code: op.ListMove, Dots: m.Dots, Edits: m.Edits}
}
