package lens_test

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"
	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/lens"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

const maxText = 200

// testLenses returns chat's kind of lens, and one that converts: from schema 5 on, a stored number of seconds is shown in
// milliseconds.
func testLenses() lens.Set {
	get := func(h lens.History) cbor.RawMessage {
		var seconds uint32
		if cbor.Unmarshal(h.Last(), &seconds) != nil {
			return encode(0)
		}
		return encode(1000 * uint64(seconds))
	}
	put := func(value cbor.RawMessage) (cbor.RawMessage, error) {
		var ms uint64
		if cbor.Unmarshal(value, &ms) != nil || ms%1000 != 0 || ms/1000 >= 1<<32 {
			return nil, errors.New("not a whole number of seconds")
		}
		return encode(ms / 1000), nil
	}
	return lens.Set{
		{Type: "Message", Prop: "text", Schema: 4, Get: lens.MergedText(maxText)},
		{Type: "Message", Prop: "expiry", Schema: 5, Get: get, Put: put},
	}
}

func encode(v any) cbor.RawMessage {
	b, err := cbor.Marshal(v)
	if err != nil {
		panic(err)
	}
	return b
}

// space is a set of operations on one message, with their causal order.
type space struct {
	message op.Element
	ops     []*op.Operation // parents first
	past    map[op.ID]map[op.ID]bool
}

func set(prop string, value any) op.Mutation {
	return op.Mutation{Code: op.Register, Prop: prop, Value: encode(value)}
}

func newSpace(text any) *space {
	s := &space{past: map[op.ID]map[op.ID]bool{}}
	s.add(nil, op.Mutation{Code: op.CreateNode, Type: "Message"}, set("text", text))
	return s
}

// add adds an operation on the message. Ids ascend, so of two operations with one clock the second is the last writer.
func (s *space) add(parents []*op.Operation, mutations ...op.Mutation) *op.Operation {
	o := &op.Operation{ID: op.ID{byte(len(s.ops) + 1)}, Known: true, Mutations: slices.Clone(mutations)}
	s.past[o.ID] = map[op.ID]bool{}
	for _, p := range parents {
		o.Clock, s.past[o.ID][p.ID] = max(o.Clock, p.Clock), true
		maps.Copy(s.past[o.ID], s.past[p.ID])
	}
	if o.Clock++; len(s.ops) == 0 {
		s.message, o.Clock = op.ElementOf(o.ID, 0), 3 // an edit without parents can have a lower clock
	}
	for i := range o.Mutations {
		o.Mutations[i].Index, o.Mutations[i].Element = uint8(i), s.message
	}
	s.ops = append(s.ops, o)
	return o
}

func (s *space) edit(text any, parents ...*op.Operation) *op.Operation {
	return s.add(parents, set("text", text))
}

func (s *space) emptyGraph(schema uint64) *graph.Graph {
	g := graph.New(func(*op.Operation) bool { return true })
	g.ReadThrough(testLenses().In(schema), func(a, b *op.Operation) bool { return s.past[b.ID][a.ID] })
	g.IndexWords()
	return g
}

func (s *space) graph(schema uint64) *graph.Graph {
	g := s.emptyGraph(schema)
	for _, o := range s.ops {
		g.Apply(o, op.Key{}, false)
	}
	return g
}

func (s *space) value(schema uint64, prop string) cbor.RawMessage {
	v, _ := s.graph(schema).Register(s.message, prop)
	return v
}

func (s *space) text(schema uint64) (text any) {
	_ = cbor.Unmarshal(s.value(schema, "text"), &text) // an error leaves nil, which no test expects
	return text
}

// put writes a value as a node of schema 5 does. The operation follows only the creation and what the draft names, and
// has the greatest clock.
func (s *space) put(t *rapid.T, prop string, value cbor.RawMessage) {
	d, err := s.graph(5).StoredForm(op.Draft{Mutations: []op.Mutation{{Code: op.Register, Element: s.message, Prop: prop, Value: value}}})
	if err != nil {
		t.Fatal(err)
	}
	named := d.Named()
	o := s.add(slices.DeleteFunc(slices.Clone(s.ops), func(o *op.Operation) bool { return !slices.Contains(named, o.ID) }), d.Mutations...)
	o.Clock = 1000
}

func texts() *rapid.Generator[string] {
	return rapid.Map(rapid.SliceOfN(rapid.SampledFrom([]string{"a ", "b ", "c ", "d\n", "e", " ", "会", "議", "é"}), 1, 9),
		func(words []string) string { return strings.Join(words, "") })
}

// spaces generates histories, including what only a Byzantine author writes: values of other types, several writes in one
// operation, and edits that do not follow the creation.
func spaces() *rapid.Generator[*space] {
	return rapid.Custom(func(t *rapid.T) *space {
		s := newSpace(texts().Draw(t, "sent"))
		for range rapid.IntRange(0, 9).Draw(t, "edits") {
			parents := rapid.SliceOfN(rapid.IntRange(0, len(s.ops)-1), 0, 2).Draw(t, "parents")
			writes := []op.Mutation{set("text", texts().Draw(t, "text"))}
			switch rapid.IntRange(0, 11).Draw(t, "extra") {
			case 8, 9:
				writes = append(writes, set("expiry", rapid.Uint32().Draw(t, "seconds")))
			case 10:
				writes = append(writes, set("text", texts().Draw(t, "again")))
			case 11:
				writes = []op.Mutation{set("text", 7), set("expiry", "soon")}
			}
			var ops []*op.Operation
			for _, i := range parents {
				ops = append(ops, s.ops[i])
			}
			s.add(ops, writes...)
		}
		return s
	})
}

func TestGetPut(t *testing.T) {
	proptest.Check(t, 45_000, func(t *rapid.T) {
		s, prop := spaces().Draw(t, "space"), rapid.SampledFrom([]string{"text", "expiry"}).Draw(t, "prop")
		before := s.graph(5).State()
		if shown := s.value(5, prop); shown != nil {
			s.put(t, prop, shown)
		}
		if after := s.graph(5).State(); !bytes.Equal(before, after) {
			t.Fatalf("writing back the %s changed the state from %x to %x", prop, before, after)
		}
	})
}

func TestPutGet(t *testing.T) {
	proptest.Check(t, 30_000, func(t *rapid.T) {
		s, text := spaces().Draw(t, "space"), texts().Draw(t, "text")
		s.put(t, "text", encode(text))
		if newer, older := s.text(4), s.text(3); newer != text || older != text {
			t.Fatalf("after writing %q, schema 4 shows %q and schema 3 %q", text, newer, older)
		}
		s, seconds := spaces().Draw(t, "second space"), uint64(rapid.Uint32().Draw(t, "seconds"))
		s.put(t, "expiry", encode(1000*seconds))
		if newer, older := s.value(5, "expiry"), s.value(4, "expiry"); !bytes.Equal(newer, encode(1000*seconds)) || !bytes.Equal(older, encode(seconds)) {
			t.Fatalf("after writing %d seconds, schema 5 shows %x and schema 4 %x", seconds, newer, older)
		}
	})
}

// TestOrderOfArrival applies, invalidates and revives operations in any order, and reads after each step.
func TestOrderOfArrival(t *testing.T) {
	proptest.Check(t, 45_000, func(t *rapid.T) {
		s := spaces().Draw(t, "space")
		g, want, void := s.emptyGraph(5), s.emptyGraph(5), map[op.ID]bool{}
		for _, o := range rapid.Permutation(s.ops).Draw(t, "order") {
			void[o.ID] = rapid.IntRange(0, 4).Draw(t, "void") == 4
			g.Apply(o, op.Key{}, void[o.ID])
			g.State()
		}
		for _, o := range rapid.SliceOfN(rapid.SampledFrom(s.ops), 0, 4).Draw(t, "changes") {
			if void[o.ID] = !void[o.ID]; void[o.ID] {
				g.SetVoid(o)
			} else {
				g.Revive(o, op.Key{})
			}
			g.State()
		}
		for _, o := range s.ops {
			if !void[o.ID] {
				want.Apply(o, op.Key{}, false)
			}
		}
		if !bytes.Equal(g.State(), want.State()) {
			t.Fatalf("the state is %x, want %x", g.State(), want.State())
		}
	})
}

// TestReleasesDifferOnlyByConcurrentEdits also covers what one Byzantine operation can do.
func TestReleasesDifferOnlyByConcurrentEdits(t *testing.T) {
	proptest.Check(t, 80_000, func(t *rapid.T) {
		s, heads := spaces().Draw(t, "space"), 0
		for _, o := range s.ops[1:] {
			if !slices.ContainsFunc(s.ops, func(later *op.Operation) bool { return s.past[later.ID][o.ID] }) {
				heads++
			}
		}
		if heads < 2 && !bytes.Equal(s.graph(4).State(), s.graph(3).State()) {
			t.Fatalf("schema 4 shows %q and schema 3 %q", s.text(4), s.text(3))
		}
	})
}

func TestMergedText(t *testing.T) {
	long := strings.Repeat("x", maxText/2)
	for _, c := range []struct{ name, base, earlier, later, want any }{
		{"separate changes", "lunch on Monday at noon", "lunch on Friday at noon", "lunch on Monday at one", "lunch on Friday at one"},
		{"both append", "ship it", "ship it today", "ship it please", "ship it today please"},
		{"same change", "teh end", "the end", "the end now", "the end now"},
		{"same word replaced", "at noon", "at one", "at two", "at one two"},
		{"insertions around a replacement", "a b c", "a X c", "a Y b Z c", "a Y X Z c"},
		{"moderation", "you idiot are late", "you are late", "you idiot are very late", "you are very late"},
		{"lines", "a\nb\n", "a\nb\nc\n", "z\na\nb\n", "z\na\nb\nc\n"},
		{"no spaces", "明日の会議", "今日の会議", "明日の会議です", "今日の会議です"},
		{"nothing left", "a b", "a", "b", "b"},
		{"too long", "a", "a " + long, "a y" + long, "a y" + long},
		{"not a string", "a", 7, "a b", "a b"},
		{"base not a string", 7, "a", "b", "a b"},
	} {
		s := newSpace(c.base)
		s.edit(c.earlier, s.ops[0])
		s.edit(c.later, s.ops[0])
		if newer, older := s.text(4), s.text(3); newer != c.want || older != c.later {
			t.Errorf("%s: schema 4 shows %q and schema 3 %q, want %q and %q", c.name, newer, older, c.want, c.later)
		}
	}
}

// TestCrissCross has two devices each merge the other's edit, and edit again at once.
func TestCrissCross(t *testing.T) {
	s := newSpace("a b")
	x, y := s.edit("x a b", s.ops[0]), s.edit("a b y", s.ops[0])
	s.edit("a b y", x, y)
	s.edit("x a b z", x, y)
	if got := s.text(4); got != "a b z" {
		t.Errorf("the text is %q, want both deletions and the insertion", got)
	}
}

func TestMergesAreBounded(t *testing.T) {
	for _, c := range []struct{ width, rounds, least, most int }{{65, 1, 64, 64}, {66, 1, 0, 0}, {2, 100, 64, 64}, {5, 20, 4, 64}} {
		s, merges := newSpace("a"), 0
		var writes []lens.Write
		for range c.rounds {
			parents := slices.Clone(s.ops[max(0, len(s.ops)-c.width):])
			for range c.width {
				writes = append(writes, lens.Write{Op: s.edit("b", parents...)})
			}
		}
		lens.NewHistory(s.message, writes, func(a, b *op.Operation) bool { return s.past[b.ID][a.ID] }).Merge(
			func(_, _, later cbor.RawMessage) (cbor.RawMessage, bool) { merges++; return later, true })
		if merges < c.least || merges > c.most {
			t.Errorf("%d rounds of %d concurrent edits took %d merges, want %d to %d", c.rounds, c.width, merges, c.least, c.most)
		}
	}
}

// TestLongTexts changes distinct words of a text that spans several machine words of the comparison's table.
func TestLongTexts(t *testing.T) {
	proptest.Check(t, 17_000, func(t *rapid.T) {
		var base, earlier, later, want []string
		for i, change := range rapid.SliceOfN(rapid.IntRange(0, 3), 130, 200).Draw(t, "changes") {
			word := fmt.Sprint(i)
			switch base = append(base, word); change {
			case 0:
				earlier, later, want = append(earlier, word), append(later, word), append(want, word)
			case 1:
				earlier = append(earlier, word)
			case 2:
				later = append(later, word)
			case 3:
				earlier, later, want = append(earlier, word, "+"+word), append(later, word), append(want, word, "+"+word)
			}
		}
		text := func(words []string) string { return strings.Join(append(words, "end"), " ") }
		s := newSpace(text(base))
		writes := []lens.Write{{Op: s.ops[0], Index: 1}, {Op: s.edit(text(earlier), s.ops[0])}, {Op: s.edit(text(later), s.ops[0])}}
		got := lens.MergedText(op.MaxValue)(lens.NewHistory(s.message, writes, func(_, _ *op.Operation) bool { return false }))
		if !bytes.Equal(got, encode(text(want))) {
			t.Fatalf("the merged text is %q, want %q", got, text(want))
		}
	})
}

func TestIndexFollowsTheLens(t *testing.T) {
	s := newSpace("lunch")
	s.edit("lunch today", s.ops[0])
	s.edit("early lunch", s.ops[0])
	past := func([]op.ID) (all []graph.Authored) {
		for _, o := range s.ops {
			all = append(all, graph.Authored{Op: o, Author: new(op.Key)})
		}
		return all
	}
	q, err := graph.ParseQuery(`Message[text@"today early"]`)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		saver, loader uint64
		found         int
	}{{3, 3, 0}, {4, 4, 1}, {3, 4, 1}} {
		g := s.emptyGraph(c.loader)
		if err := g.Load(s.graph(c.saver).Save(nil, 0), past); err != nil || len(g.Ask(q).Elements) != c.found {
			t.Errorf("schema %d found %d messages with a snapshot of schema %d (%v), want %d", c.loader, len(g.Ask(q).Elements), c.saver, err, c.found)
		}
	}
	if s.emptyGraph(3).Load(s.graph(4).Save(nil, 0), past) == nil {
		t.Error("schema 3 loaded the index of schema 4")
	}
}

func TestConvertingLensCoversNewElements(t *testing.T) {
	s := &space{past: map[op.ID]map[op.ID]bool{}}
	draft := func(ms int) op.Draft {
		return op.Draft{Mutations: []op.Mutation{{Code: op.CreateNode, Type: "Message"}, set("expiry", ms)}}
	}
	if _, err := s.graph(5).StoredForm(draft(1500)); err == nil {
		t.Error("a value without a stored form was accepted")
	}
	d, err := s.graph(5).StoredForm(draft(7000))
	if err != nil {
		t.Fatal(err)
	}
	s.add(nil, d.Mutations...)
	for schema, want := range map[uint64]cbor.RawMessage{4: encode(7), 5: encode(7000)} {
		if got := s.value(schema, "expiry"); !bytes.Equal(got, want) || !bytes.Contains(s.graph(schema).State(), append([]byte("register"), want...)) {
			t.Errorf("schema %d shows %x in the state %x, want %x", schema, got, s.graph(schema).State(), want)
		}
	}
}

func TestSet(t *testing.T) {
	all := testLenses()
	later := &lens.Lens{Type: "Message", Prop: "text", Schema: 6, Get: lens.History.Last}
	all, err := all.With(later)
	if err != nil {
		t.Fatal(err)
	}
	for schema, want := range map[uint64]*lens.Lens{3: nil, 4: all[0], 5: all[0], 6: later} {
		if got := all.In(schema).Find("Message", "text"); got != want {
			t.Errorf("schema %d uses the lens %v, want %v", schema, got, want)
		}
	}
	for _, bad := range []*lens.Lens{later, {Type: "Message", Prop: "title", Schema: 4}} {
		if _, err := all.With(bad); err == nil {
			t.Errorf("the lens %v was accepted", bad)
		}
	}
}
