package crdt

import (
	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// List is a list whose items can be moved (Kleppmann, "Moving elements in list CRDTs", 2020): every place that an item ever had is
// a character of a hidden text, and the last writer says which of them is the item's now, so that one which is moved by two at
// once stands in one place. Its value is the last writer's too. An item that is removed is gone, whoever moves it at the same time.
type List struct {
	places Text
	items  map[op.Dot]*item
	writes uint32 // effective ones
}

type item struct {
	place, value Register
	made         bool // its insertion has effect
	removals     uint32
}

// Apply takes a mutation. Of a void one the place stays, as an anchor.
func (l *List) Apply(w Write) {
	m := w.Mutation()
	if (m.Code == op.ListInsert || m.Code == op.ListMove) && !w.Again {
		l.places.Apply(Write{Op: w.Op, Author: w.Author, Index: w.Index})
	}
	if w.Void {
		return
	}
	l.writes++
	switch x := l.item(w); m.Code {
	case op.ListInsert:
		x.made = true
		x.place.Apply(w)
		x.value.Apply(w)
	case op.ListMove:
		x.place.Apply(w)
	case op.ListSet:
		x.value.Apply(w)
	case op.ListRemove:
		x.removals++
	}
}

// Void takes a mutation back.
func (l *List) Void(w Write) {
	l.writes--
	switch x := l.item(w); w.Mutation().Code {
	case op.ListInsert:
		x.made = false
		x.place.Void(w)
		x.value.Void(w)
	case op.ListMove:
		x.place.Void(w)
	case op.ListSet:
		x.value.Void(w)
	case op.ListRemove:
		x.removals--
	}
}

// item is what a mutation makes or changes.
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

// Item is one of a list, by the insertion that made it.
type Item struct {
	ID    op.Dot
	Value cbor.RawMessage
}

// Items are those in the list, in order.
func (l *List) Items() []Item {
	var all []Item
	t := &l.places
	for r := t.firstRun(); r != 0; r = t.next(r) {
		for c := t.runs[r].start; c <= t.runs[r].end(); c++ {
			s := t.spanOf(c)
			o := t.op(s.op).op
			id := itemOf(o, s.mutation)
			if x := l.items[id]; x != nil && x.made && x.removals == 0 && x.place.last == (mark{o, s.mutation}) {
				all = append(all, Item{id, x.value.last.mutation().Value})
			}
		}
	}
	return all
}

// Behind is where something behind an item, or at the front, is to be inserted or moved; false if there is no such item.
func (l *List) Behind(id *op.Dot) (op.TextEdit, bool) {
	t, e := &l.places, op.TextEdit{Insert: true, Left: op.Anchor{Nil: true}, Right: op.Anchor{Nil: true}, N: 1}
	var left char
	if id != nil {
		x := l.items[*id]
		if x == nil || !x.made || x.removals > 0 {
			return e, false
		}
		e.Left = op.Anchor{Op: x.place.last.op.ID, Offset: uint32(x.place.last.index)}
		if left = t.charOf(&e.Left); left == 0 {
			return e, false // where it is waits for another place
		}
	}
	if right := t.follower(left); right != 0 {
		e.Right = t.nameOf(right)
	}
	return e, true
}

// Present tells whether anything effective was written: an emptied list is present.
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
