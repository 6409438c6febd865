package graph

import (
	"bytes"
	"errors"
	"slices"

	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// View is a visible element as it stands.
type View struct {
	ID       op.Element
	Type     string
	Relation bool
	From, To op.Element // of a relation
	Deleted  bool
	Created  *op.Operation
}

// ErrAbsent says that there is no such element, or that it was deleted.
var ErrAbsent = errors.New("graph: no such element")

// Get is an element; false if it is not visible. A deleted one is visible, without its content.
func (g *Graph) Get(id op.Element) (View, bool) {
	e, ok := g.find(&id)
	if !ok || g.made(e) == nil {
		return View{}, false
	}
	v := View{ID: id, Type: g.kindOf(e), Deleted: !g.live(e), Created: g.made(e)}
	if from, to := g.endpoints(e); from != nil {
		v.Relation, v.From, v.To = true, *from, *to
	}
	return v, true
}

// Live tells whether an element is visible and not deleted.
func (g *Graph) Live(id op.Element) bool {
	e, ok := g.find(&id)
	return ok && g.live(e)
}

// Register is the value of a register; false if the element is not live or nothing was written.
func (g *Graph) Register(e op.Element, prop string) (cbor.RawMessage, bool) {
	v := g.value(e, prop, op.Register)
	if v == nil {
		return nil, false
	}
	return v.(*crdt.Register).Value()
}

// Metadata is the value of a metadata key; false if the element is not live or nothing was written.
func (g *Graph) Metadata(e op.Element, key string) (cbor.RawMessage, bool) {
	v := g.value(e, key, op.Metadata)
	if v == nil {
		return nil, false
	}
	return v.(*crdt.Register).Value()
}

// Set lists the distinct values of a set, in bytewise order.
func (g *Graph) Set(e op.Element, prop string) []cbor.RawMessage {
	v := g.value(e, prop, op.SetAdd)
	if v == nil {
		return nil
	}
	return v.(*crdt.Set).Values()
}

// Observed lists what a mutation that takes something away must name, ascending: the additions of its value to a set, the writes
// of a register of several values, the puts of its key into a map. Operations that are not applied yet, but that the mutation
// will follow, count as if they were.
func (g *Graph) Observed(m op.Mutation, pending []*op.Operation) (dots []op.Dot) {
	switch v := g.value(m.Element, m.Prop, m.Code).(type) {
	case *crdt.Set:
		dots = v.Dots(m.Value)
	case *crdt.Values:
		dots = v.Dots(nil)
	case *crdt.Map:
		dots = v.Dots(m.Key)
	}
	taken := func(x *op.Mutation) bool {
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
			if taken(x) {
				dots = append(dots, op.DotOf(o.ID, x.Index))
			}
		}
	}
	slices.SortFunc(dots, op.Dot.Compare)
	return dots[:min(len(dots), maxObserved)]
}

// maxObserved is how many dots a mutation names at most, so that it fits into an operation: what is left of more, which only a liar
// writes, the next one takes away.
const maxObserved = 1500

// Values lists the distinct values of a register of several, in bytewise order: those that were written at once.
func (g *Graph) Values(e op.Element, prop string) []cbor.RawMessage {
	v := g.value(e, prop, op.Assign)
	if v == nil {
		return nil
	}
	return v.(*crdt.Values).Values()
}

// Map lists the entries of a map, in canonical order of their keys.
func (g *Graph) Map(e op.Element, prop string) []crdt.Entry {
	v := g.value(e, prop, op.MapPut)
	if v == nil {
		return nil
	}
	return v.(*crdt.Map).Entries()
}

// Tree lists what is in a tree whose root is the element, ascending by element.
func (g *Graph) Tree(e op.Element, prop string) []crdt.Branch {
	v := g.value(e, prop, op.TreeMove)
	if v == nil {
		return nil
	}
	return v.(*crdt.Tree).Branches()
}

// Under tells whether an element is somewhere under another in a tree.
func (g *Graph) Under(root op.Element, prop string, e, other op.Element) bool {
	v := g.value(root, prop, op.TreeMove)
	return v != nil && v.(*crdt.Tree).Under(e, other)
}

// List lists the items of a list, in order.
func (g *Graph) List(e op.Element, prop string) []crdt.Item {
	v := g.value(e, prop, op.ListInsert)
	if v == nil {
		return nil
	}
	return v.(*crdt.List).Items()
}

// Behind is where something behind an item of a list, or at the front, is to be put; false if there is no such item.
func (g *Graph) Behind(e op.Element, prop string, id *op.Dot) (op.TextEdit, bool) {
	v := g.value(e, prop, op.ListInsert)
	if v == nil {
		v = new(crdt.List)
	}
	return v.(*crdt.List).Behind(id)
}

// Adders calls f with each addition that holds a value in a set, ascending by dot, until f returns false.
func (g *Graph) Adders(e op.Element, prop string, f func(o *op.Operation, value cbor.RawMessage) bool) {
	if v := g.value(e, prop, op.SetAdd); v != nil {
		v.(*crdt.Set).Adders(f)
	}
}

// Counter is the value of a counter; 0 if there is none.
func (g *Graph) Counter(e op.Element, prop string) int64 {
	v := g.value(e, prop, op.CounterAdd)
	if v == nil {
		return 0
	}
	return v.(*crdt.Counter).Value()
}

// Text is a text; false if the element is not live or nothing was written.
func (g *Graph) Text(e op.Element, prop string) (string, bool) {
	v := g.value(e, prop, op.Text)
	if v == nil {
		return "", false
	}
	return v.(*crdt.Text).String(), true
}

// Marks lists the marked ranges of a text, ascending.
func (g *Graph) Marks(e op.Element, prop string) []crdt.Marked {
	v := g.value(e, prop, op.Text)
	if v == nil {
		return nil
	}
	return v.(*crdt.Text).Marks()
}

// Mark is what a mark on so many characters of a text from a position on is bound to. One that grows takes in what is written
// right behind them.
func (g *Graph) Mark(e op.Element, prop string, from, n int, grows bool) ([]op.TextEdit, error) {
	v := g.value(e, prop, op.Text)
	if v == nil {
		return nil, crdt.ErrPosition
	}
	bounds, err := v.(*crdt.Text).Mark(from, n, grows)
	return []op.TextEdit{bounds}, err
}

// Cursor is the place behind so many characters of a text, or behind all if it has fewer.
func (g *Graph) Cursor(e op.Element, prop string, position uint32) crdt.Cursor {
	return g.text(e, prop).Cursor(position)
}

// Position is how many characters of a text stand before a cursor; false while the character that it names is not here, or nothing
// that was written there takes effect.
func (g *Graph) Position(e op.Element, prop string, c crdt.Cursor) (uint32, bool) {
	return g.text(e, prop).Position(c)
}

// text is an empty one where nothing was written.
func (g *Graph) text(e op.Element, prop string) *crdt.Text {
	if v := g.value(e, prop, op.Text); v != nil {
		return v.(*crdt.Text)
	}
	return new(crdt.Text)
}

// Past tells what a named version holds: the operations that its heads name, and all their causes.
type Past interface {
	In(o *op.Operation, version []op.ID) bool
}

// TextAt is a text as it stood at a version, by today's void operations.
func (g *Graph) TextAt(e op.Element, prop string, version []op.ID, past Past) (string, bool) {
	v := g.value(e, prop, op.Text)
	if v == nil {
		return "", false
	}
	return v.(*crdt.Text).At(func(o *op.Operation) bool { return past.In(o, version) }), true
}

// TextEdit drafts the edits of one operation on a text, made against a named version; nil is the present. Positions are
// code points. The draft must hold no other text mutation.
func (g *Graph) TextEdit(e op.Element, prop string, version []op.ID, past Past, patches ...crdt.Patch) ([]op.TextEdit, error) {
	if !g.Live(e) {
		return nil, ErrAbsent
	}
	t := g.text(e, prop)
	if version == nil {
		return t.Edit(nil, patches)
	}
	return t.Edit(func(o *op.Operation) bool { return past.In(o, version) }, patches)
}
