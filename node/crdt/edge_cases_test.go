package crdt

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// typed returns an operation that inserts at the end: after another's first character, or into an empty text.
func typed(who byte, seq uint64, s string, behind *op.Operation) *op.Operation {
	return textOperation(op.Header{Device: op.Key{who}, Seq: seq}, []op.TextEdit{appended(s, behind)})
}

func appended(s string, behind *op.Operation) op.TextEdit {
	e := op.TextEdit{Insert: true, Left: op.Anchor{Nil: true}, Right: op.Anchor{Nil: true}, Text: s, N: uint32(len(s))}
	if behind != nil {
		e.Left = op.Anchor{Op: behind.ID}
	}
	return e
}

// lastOf returns the last mutation of an operation.
func lastOf(o *op.Operation) Write {
	return Write{Op: o, Author: &o.Device, Index: uint8(len(o.Mutations) - 1)}
}

func applied[V Value](v V, ops ...*op.Operation) V {
	for _, o := range ops {
		v.Apply(lastOf(o))
	}
	return v
}

// TestLoadedCorners saves, loads and edits histories that random generation rarely produces.
func TestLoadedCorners(t *testing.T) {
	type ops = []*op.Operation
	a := typed(1, 1, "a", nil)
	b := typed(1, 2, "b", a)
	cut := func(o *op.Operation) *op.Operation {
		return textOperation(op.Header{Seq: 1}, []op.TextEdit{{At: op.Anchor{Op: o.ID}, N: 1}})
	}
	half := textOperation(op.Header{Device: a.Device, Seq: 2}, []op.TextEdit{appended("w", b), appended("x", a)})
	second := operation(op.GraphEdit, a.Header, op.Mutation{Code: op.CounterAdd, Element: textElement, Prop: "n", Delta: 1}, typed(1, 1, "s", nil).Mutations[0])
	for name, c := range map[string]struct {
		before, after, void ops
		want                string
		forked              bool
	}{
		"siblings behind the last char":    {ops{b, a}, ops{typed(2, 1, "c", a), typed(3, 1, "d", a)}, nil, "abcd", true},
		"numbered against their order":     {ops{b, a, typed(1, 3, "c", b), cut(a)}, nil, ops{cut(a)}, "abc", true},
		"half an operation among its like": {ops{a, half}, nil, nil, "ax", false},
		"hidden text of a second mutation": {ops{second, cut(second)}, nil, ops{cut(second)}, "s", false},
		"a line":                           {ops{a, typed(1, 2, "bc", a)}, nil, nil, "abc", false},
		"a fork":                           {ops{a, b, typed(1, 2, "c", b)}, nil, nil, "abc", true},
	} {
		state, ids := applied(new(Text), c.before...).Save()
		text, err := LoadText(state, ids, func(id op.ID) *op.Operation { return c.before[slices.Index(ids, id)] }, 10)
		if err != nil {
			t.Fatal(name, err)
		}
		applied(text, c.after...)
		for _, o := range c.void {
			text.Void(lastOf(o))
		}
		if got, forked := text.String(), text.chains[0].forked; got != c.want || forked != c.forked {
			t.Errorf("%s: %q, forked %v; want %q, %v", name, got, forked, c.want, c.forked)
		}
	}
}

// TestLoadRefuses checks that LoadText rejects states whose columns are each valid but inconsistent with each other.
func TestLoadRefuses(t *testing.T) {
	state, ids := applied(new(Text), typed(1, 1, "a", nil), typed(2, 1, "b", nil)).Save()
	swapped, more := columnsOf(state), columnsOf(state)
	swapped[colChains][0] = 3
	more[colSeqs][0] += 2
	more[colSizes][0] += 2
	for name, state := range map[string][]byte{"a byte more": append(state, 0), "siblings descend": stateOf(&swapped), "a seq and a size more": stateOf(&more)} {
		if _, err := LoadText(state, ids, nil, 10); err == nil {
			t.Errorf("%s: it is taken", name)
		}
	}
	early := typed(1, 2, "b", typed(1, 1, "a", nil))
	state, ids = applied(new(Text), early).Save()
	twice := columnsOf(state)
	twice[colWaits] = slices.Repeat(twice[colWaits], 2)
	if _, err := LoadText(stateOf(&twice), ids, func(op.ID) *op.Operation { return early }, 10); err == nil {
		t.Error("the first edit of all waits twice")
	}
}

// TestLoadCost checks the documented memory per character, and that colliding ids cannot make loading quadratic.
func TestLoadCost(t *testing.T) {
	const n = 1000
	text, alike := new(Text), make([]op.ID, n)
	var o *op.Operation
	for i := range n {
		o = typed(1, uint64(i)+1, "a", o)
		applied(text, o)
		copy(alike[i][16:], o.ID[:])
	}
	text, _ = reload(t, text)
	if bytes := 4 * cap(text.runOf); bytes > 8*n {
		t.Errorf("%d characters take %d bytes", n, bytes)
	}
	state, ids := text.Save()
	for want := range ids {
		if got, ok := text.find(&ids[want]); !ok || int(got) != want {
			t.Fatalf("operation %d is found as %d, %v", want, got, ok)
		}
	}
	if _, err := LoadText(state, alike, nil, n); err == nil {
		t.Error("ids of one hash are taken")
	}
}

// TestDeletionAtOnce checks that a deletion across text already deleted by its draft has no empty edit, and that text
// typed as one run stays one run.
func TestDeletionAtOnce(t *testing.T) {
	a := typed(1, 1, "a", nil)
	text := applied(new(Text), a, typed(1, 2, "b", a))
	if edits, err := text.Edit(nil, []Patch{{1, 0, "x"}, {1, 1, ""}, {0, 2, ""}}); err != nil || len(edits) != 4 {
		t.Errorf("%d edits, want 4: %v", len(edits), err)
	}
	edits, _ := text.Edit(nil, []Patch{{Del: 2}})
	if applied(text, textOperation(op.Header{Seq: 1}, edits)); text.Len() != 0 || len(text.runs[1:]) != 1 {
		t.Errorf("%q in %d runs", text, len(text.runs[1:]))
	}
}

// TestWhatIsNotThere checks that a removed put (here a second mutation) has no dot to list, and that an unknown item
// has no position.
func TestWhatIsNotThere(t *testing.T) {
	put := op.Mutation{Code: op.MapPut, Key: "k", Value: []byte{1}}
	o := operation(op.GraphEdit, op.Header{Seq: 1}, put, put)
	m := applied(new(Map), o)
	applied(m, operation(op.GraphEdit, op.Header{Seq: 2}, op.Mutation{Code: op.MapRemove, Key: "k", Dots: m.Dots("k")}))
	if dots := m.Dots("k"); dots != nil {
		t.Errorf("a removed key is held by %x", dots)
	}
	if _, ok := new(List).Behind(&op.Dot{1}); ok {
		t.Error("there is a place behind an item that is none")
	}
}
