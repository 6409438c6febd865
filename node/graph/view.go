package graph

import (
	"bytes"
	"errors"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// View is the current state of a visible element.
type View struct {
	ID       op.Element
	Type     string
	Relation bool
	From, To op.Element // of a relation
	Deleted  bool
	Created  *op.Operation

	Placeholder bool // Created is invalidated; see KeepPlaceholders
}

// ErrAbsent reports that an element does not exist or was deleted.
var ErrAbsent = errors.New("graph: no such element")

// Get returns an element, or false if it is not visible. A deleted element is visible, but has no content.
func (g *Graph) Get(id op.Element) (View, bool) {
	e, ok := g.find(&id)
	if !ok || g.made(e) == nil {
		return View{}, false
	}
	v := View{ID: id, Type: g.typeOf(e), Deleted: !g.live(e), Created: g.made(e), Placeholder: g.isPlaceholder(e)}
	if from, to := g.endpoints(e); from != nil {
		v.Relation, v.From, v.To = true, *from, *to
	}
	return v, true
}

// Live reports whether an element is visible and not deleted.
func (g *Graph) Live(id op.Element) bool {
	e, ok := g.find(&id)
	return ok && g.live(e)
}

// Register returns a register's value, or false if the element is not live or nothing was written.
func (g *Graph) Register(e op.Element, prop string) (cbor.RawMessage, bool) {
	v := g.value(e, prop, op.Register)
	if v == nil {
		return nil, false
	}
	return v.(register).Value()
}

// Metadata returns a metadata value, or false if the element is not live or nothing was written.
func (g *Graph) Metadata(e op.Element, key string) (cbor.RawMessage, bool) {
	v := g.value(e, key, op.Metadata)
	if v == nil {
		return nil, false
	}
	return v.(*crdt.Register).Value()
}

// Set returns the distinct values of a set, in bytewise order.
func (g *Graph) Set(e op.Element, prop string) []cbor.RawMessage {
	v := g.value(e, prop, op.SetAdd)
	if v == nil {
		return nil
	}
	return v.(*crdt.Set).Values()
}

// Observed returns the dots that a removing or superseding mutation must list, ascending: the additions of its value to
// a set, the writes of a multi-value register, or the puts of its map key. The pending operations, which the mutation
// will follow, count as if they were already applied.
func (g *Graph) Observed(m op.Mutation, pending []*op.Operation) (dots []op.Dot) {
	switch v := g.value(m.Element, m.Prop, m.Code).(type) {
	case *crdt.Set:
		dots = v.Dots(m.Value)
	case *crdt.Values:
		dots = v.Dots(nil)
	case *crdt.Map:
		dots = v.Dots(m.Key)
	}
	superseded := func(x *op.Mutation) bool {
		switch m.Code {
		case op.SetRemove:
			return x.Code == op.SetAdd && bytes.Equal(x.Value, m.Value)
		case op.Assign:
			return x.Code == op.Assign
		}
		return x.Code == op.MapPut && x.Key == m.Key
	}
	for _, o := range pending {
		for i := range o.Mutations {
			x := &o.Mutations[i]
			if x.Element != m.Element || x.Prop != m.Prop {
				continue
			}
			dots = slices.DeleteFunc(dots, func(d op.Dot) bool { return slices.Contains(x.Dots, d) })
			if superseded(x) {
				dots = append(dots, op.DotOf(o.ID, x.Index))
			}
		}
	}
	slices.SortFunc(dots, op.Dot.Compare)
	return dots[:min(len(dots), maxObserved)]
}

// maxObserved limits the dots of one mutation, so that it fits in an operation. Only a Byzantine author creates more,
// and the next mutation removes the rest.
const maxObserved = 1500

// Values returns the distinct concurrent values of a multi-value register, in bytewise order.
func (g *Graph) Values(e op.Element, prop string) []cbor.RawMessage {
	v := g.value(e, prop, op.Assign)
	if v == nil {
		return nil
	}
	return v.(*crdt.Values).Values()
}

// Map returns the entries of a map, in canonical key order.
func (g *Graph) Map(e op.Element, prop string) []crdt.Entry {
	v := g.value(e, prop, op.MapPut)
	if v == nil {
		return nil
	}
	return v.(*crdt.Map).Entries()
}

// Tree returns the branches of the tree whose root is e, ascending by element.
func (g *Graph) Tree(e op.Element, prop string) []crdt.Branch {
	v := g.value(e, prop, op.TreeMove)
	if v == nil {
		return nil
	}
	return v.(*crdt.Tree).Branches()
}

// Under reports whether e is a proper descendant of other in a tree.
func (g *Graph) Under(root op.Element, prop string, e, other op.Element) bool {
	v := g.value(root, prop, op.TreeMove)
	return v != nil && v.(*crdt.Tree).Under(e, other)
}

// List returns the items of a list, in order.
func (g *Graph) List(e op.Element, prop string) []crdt.Item {
	v := g.value(e, prop, op.ListInsert)
	if v == nil {
		return nil
	}
	return v.(*crdt.List).Items()
}

// Behind returns the edit that puts something directly after a list item, or at the front if id is nil. It returns
// false if there is no such item.
func (g *Graph) Behind(e op.Element, prop string, id *op.Dot) (op.TextEdit, bool) {
	v := g.value(e, prop, op.ListInsert)
	if v == nil {
		v = new(crdt.List)
	}
	return v.(*crdt.List).Behind(id)
}

// Adders calls f for each surviving addition to a set, ascending by dot, until f returns false.
func (g *Graph) Adders(e op.Element, prop string, f func(o *op.Operation, value cbor.RawMessage) bool) {
	if v := g.value(e, prop, op.SetAdd); v != nil {
		v.(*crdt.Set).Adders(f)
	}
}

// Counter returns a counter's value, or 0 if there is none.
func (g *Graph) Counter(e op.Element, prop string) int64 {
	v := g.value(e, prop, op.CounterAdd)
	if v == nil {
		return 0
	}
	return v.(*crdt.Counter).Value()
}

// Text returns a text, or false if the element is not live or nothing was written.
func (g *Graph) Text(e op.Element, prop string) (string, bool) {
	v := g.value(e, prop, op.Text)
	if v == nil {
		return "", false
	}
	return v.(*crdt.Text).String(), true
}

// Marks returns the marked ranges of a text, ascending.
func (g *Graph) Marks(e op.Element, prop string) []crdt.Marked {
	v := g.value(e, prop, op.Text)
	if v == nil {
		return nil
	}
	return v.(*crdt.Text).Marks()
}

// Mark returns the bounds for a mark on the n characters at a position of a text. If grows is set, the mark extends to
// text inserted directly after them.
func (g *Graph) Mark(e op.Element, prop string, from, n int, grows bool) ([]op.TextEdit, error) {
	v := g.value(e, prop, op.Text)
	if v == nil {
		return nil, crdt.ErrPosition
	}
	bounds, err := v.(*crdt.Text).Mark(from, n, grows)
	return []op.TextEdit{bounds}, err
}

// Unmark is like Mark, for removing a mark.
func (g *Graph) Unmark(e op.Element, prop string, from, n int, grows bool) ([]op.TextEdit, error) {
	bounds, err := g.text(e, prop).Unmark(from, n, grows)
	return []op.TextEdit{bounds}, err
}

// Cursor returns the cursor after the given number of characters of a text, or at its end if it has fewer.
func (g *Graph) Cursor(e op.Element, prop string, position uint32) crdt.Cursor {
	return g.text(e, prop).Cursor(position)
}

// Position returns the number of characters before a cursor. It returns false if the cursor's character has not
// arrived, or if the text has no effective write.
func (g *Graph) Position(e op.Element, prop string, c crdt.Cursor) (uint32, bool) {
	return g.text(e, prop).Position(c)
}

// text returns a property's text, or an empty one if nothing was written.
func (g *Graph) text(e op.Element, prop string) *crdt.Text {
	if v := g.value(e, prop, op.Text); v != nil {
		return v.(*crdt.Text)
	}
	return new(crdt.Text)
}

// Past reports whether an operation is in a version: the given heads and their causal past.
type Past interface {
	In(o *op.Operation, version []op.ID) bool
}

// forkAware is a Past that knows which chains are forked, as a journal's log does.
type forkAware interface {
	InForkedChain(*op.Operation) bool
}

// selectVersion prepares a text for a look at a version, and returns the test for that version's operations.
func selectVersion(t *crdt.Text, version []op.ID, past Past) func(*op.Operation) bool {
	if log, ok := past.(forkAware); ok {
		t.NoteForks(log.InForkedChain)
	}
	return func(o *op.Operation) bool { return past.In(o, version) }
}

// TextEdit converts patches into the text edits of one operation, against a version or, if that is nil, the current
// text. Positions count code points. The draft must have no other text mutation.
func (g *Graph) TextEdit(e op.Element, prop string, version []op.ID, past Past, patches ...crdt.Patch) ([]op.TextEdit, error) {
	if !g.Live(e) {
		return nil, ErrAbsent
	}
	t := g.text(e, prop)
	if version == nil {
		return t.Edit(nil, patches)
	}
	return t.Edit(selectVersion(t, version, past), patches)
}
