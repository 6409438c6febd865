package spec

import "github.com/fxamacker/cbor/v2"

// foldList specifies a list with movable items (Kleppmann, "Moving elements in list CRDTs", 2020). Each insertion and
// each move creates a position, ordered like a character inserted in a text. An item is in the list if its insertion is
// effective and no effective mutation removes it. The last effective writes determine its position and its value.
func foldList(writes []write) (any, bool) {
	items, values := items(writes)
	list := []cbor.RawMessage{}
	for _, d := range items {
		list = append(list, last(values[d]).mutation.value)
	}
	return list, len(effective(writes)) > 0
}

// items returns a list's items in order, and the effective writes to each item's value.
func items(writes []write) (list []dot, values map[dot][]write) {
	itemOf := func(w write) dot {
		if w.mutation.code == insertItem {
			return dot(idOf(w.op.ID, uint64(w.mutation.index)))
		}
		return w.mutation.dots[0]
	}
	moves, inserted, removed := map[dot][]write{}, map[dot]bool{}, map[dot]bool{}
	values = map[dot][]write{}
	for _, w := range effective(writes) {
		d := itemOf(w)
		switch w.mutation.code {
		case insertItem:
			inserted[d] = true
			moves[d], values[d] = append(moves[d], w), append(values[d], w)
		case moveItem:
			moves[d] = append(moves[d], w)
		case setItem:
			values[d] = append(values[d], w)
		case removeItem:
			removed[d] = true
		}
	}
	at := map[charID]dot{}
	for _, w := range writes {
		if d := itemOf(w); len(w.mutation.edits) > 0 && inserted[d] && !removed[d] {
			if l := last(moves[d]); l.op == w.op && l.mutation.index == w.mutation.index {
				at[charID{w.op.ID, uint64(w.mutation.index)}] = d
			}
		}
	}
	treeOf(writes).each(func(c *char) {
		if d, is := at[c.id()]; is {
			list = append(list, d)
		}
	})
	return list, values
}

// Items returns the items of an element's list after a set of operations of known kinds. Each item is identified by its
// insertion.
func Items(ops []Op, element [33]byte, prop string) (list [][33]byte, err error) {
	writes, err := writesTo(ops, element, prop, insertItem)
	if err != nil {
		return nil, err
	}
	dots, _ := items(writes)
	for _, d := range dots {
		list = append(list, d)
	}
	return list, nil
}
