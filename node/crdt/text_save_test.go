package crdt

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"pgregory.net/rapid"
)

// pair is a text, the text loaded from its saved state, and their operations.
type pair struct {
	t           *rapid.T
	text, again *Text
	held        map[op.ID]*op.Operation
}

// load saves the text and loads it.
func (p *pair) load() {
	state, ids := p.text.Save()
	again, err := LoadText(state, ids, func(id op.ID) *op.Operation { return p.held[id] }, int(p.text.chars()))
	if err != nil {
		p.t.Fatalf("%v\n%x", err, state)
	}
	p.again = again
}

func (p *pair) apply(w Write) {
	p.held[w.Op.ID] = w.Op
	for i := range w.Op.Mutations {
		if i > 0 && rapid.Bool().Draw(p.t, "loaded within an operation") {
			p.load()
		}
		w.Index = uint8(i)
		p.text.Apply(w)
		p.again.Apply(w)
	}
}

func (p *pair) void(w Write) {
	for i := range w.Op.Mutations {
		w.Index = uint8(i)
		p.text.Void(w)
		p.again.Void(w)
	}
}

// same checks that both texts have the same content and the same saved state.
func (p *pair) same(when string) {
	if got, want := string(p.again.AppendCBOR(nil)), string(p.text.AppendCBOR(nil)); got != want {
		p.t.Fatalf("%s: got %q, want %q", when, got, want)
	}
	want, ids := p.text.Save()
	got, others := p.again.Save()
	if !bytes.Equal(got, want) || !slices.Equal(ids, others) {
		p.t.Fatalf("%s: one state is saved as\n%x and\n%x", when, got, want)
	}
	if p.text.Present() != p.again.Present() || p.text.Len() != p.again.Len() {
		p.t.Fatalf("%s: %d characters, want %d", when, p.again.Len(), p.text.Len())
	}
	check(p.t, &p.again.order)
}

// TestSavedText checks that a loaded text behaves like the saved one for any history and arrival order, including late
// and invalidated operations, Byzantine anchors, marks and older versions.
func TestSavedText(t *testing.T) {
	proptest.Check(t, 4000, func(t *rapid.T) {
		draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "n") }
		writers := make([]*writer, 1+draw(3))
		for i := range writers {
			writers[i] = &writer{key: op.Key{byte(i + 1)}, text: new(Text), held: map[op.ID]bool{}}
		}
		var all []Write
		var ops []*op.Operation
		lies := draw(3) == 0
		for range 1 + draw(30) {
			w := writers[draw(len(writers))]
			if draw(3) == 0 {
				for _, x := range all[:draw(len(all)+1)] {
					w.receive(x.Op, x.Author)
				}
			}
			m := randomMark(w.text, draw)
			if m.Code == op.Text && lies && draw(3) == 0 {
				if bend(m.Edits, draw, ops); draw(2) == 0 {
					m.Edits = []op.TextEdit{wildInsertion(draw, ops)}
				}
			}
			if w.seq++; draw(10) == 0 {
				w.seq -= min(w.seq-1, 2) // a fork, or a gap
			}
			m.Element, m.Prop = textElement, "body"
			list := []op.Mutation{m}
			if draw(6) == 0 && m.Code == op.Text {
				list = append(list, op.Mutation{Code: op.Text, Element: textElement, Prop: "body", Edits: []op.TextEdit{{Insert: true, Left: op.Anchor{Nil: true}, Right: op.Anchor{Nil: true}, N: 1, Text: "m"}}})
			}
			o := operation(op.TextEditing, op.Header{Device: op.Key{99 - w.key[0]}, Incarnation: uint64(len(all)) / 20, Seq: w.seq, Clock: uint64(len(all)) + 2}, list...)
			if w.held[o.ID] {
				continue // a fork with the same content
			}
			x := Write{Op: o, Author: &w.key}
			w.receive(o, &w.key)
			if all = append(all, x); m.Code == op.Text {
				ops = append(ops, o)
			}
		}
		p := pair{t: t, text: new(Text), held: map[op.ID]*op.Operation{}}
		p.load()
		order := rapid.Permutation(all).Draw(t, "order")
		if draw(2) == 0 {
			order = all
		}
		var effective []Write
		for _, x := range order {
			x.Void = draw(8) == 0
			p.apply(x)
			if !x.Void {
				effective = append(effective, x)
			}
			if len(effective) > 0 && draw(8) == 0 {
				i := draw(len(effective))
				p.void(effective[i])
				effective = slices.Delete(effective, i, i+1)
			}
			if draw(6) == 0 {
				p.same("as it grew")
				p.load()
				p.same("loaded")
			}
			if draw(6) == 0 {
				past := writers[draw(len(writers))].held
				in := func(o *op.Operation) bool { return past[o.ID] }
				if got, want := p.again.At(in), p.text.At(in); got != want {
					t.Fatalf("at a version %q, want %q", got, want)
				}
				patches := []Patch{{Pos: draw(p.text.Len() + 1), Insert: "xy"}}
				if n := p.text.Len() - patches[0].Pos; n > 0 {
					patches[0].Del = draw(n)
				}
				want, err := p.text.Edit(nil, patches)
				got, fault := p.again.Edit(nil, patches)
				if d := cmp.Diff(want, got); d != "" || err != fault {
					t.Fatalf("an edit: %v, %v: %s", err, fault, d)
				}
			}
		}
		p.same("in the end")
	})
}

// reload saves a text, loads it with no operations available, and returns the saved size.
func reload(t testing.TB, text *Text) (*Text, int) {
	state, ids := text.Save()
	again, err := LoadText(state, ids, func(op.ID) *op.Operation { return nil }, int(text.chars()))
	if err != nil {
		t.Fatal(err)
	}
	return again, len(state)
}

// savedExamples returns small texts that cover concurrent insertions, an operation in two pieces, waiting insertions,
// invalidation, double and early deletions, and marks.
func savedExamples() (all []*Text, ops map[op.ID]*op.Operation, late []Write) {
	ops = map[op.ID]*op.Operation{}
	keys := [2]op.Key{{1}, {2}}
	none := op.Anchor{Nil: true}
	seq := uint64(0)
	write := func(who int, ms ...op.Mutation) Write {
		seq++
		for i := range ms {
			ms[i].Element, ms[i].Prop = textElement, "body"
		}
		o := operation(op.TextEditing, op.Header{Device: keys[who], Seq: seq, Clock: seq}, ms...)
		ops[o.ID] = o
		return Write{Op: o, Author: &keys[who]}
	}
	text := func(edits ...op.TextEdit) op.Mutation { return op.Mutation{Code: op.Text, Edits: edits} }
	put := func(left, right op.Anchor, s string) op.TextEdit {
		return op.TextEdit{Insert: true, Left: left, Right: right, Text: s, N: uint32(len([]rune(s)))}
	}
	at := func(w Write, offset uint32) op.Anchor { return op.Anchor{Op: w.Op.ID, Offset: offset} }

	first := write(0, text(put(none, none, "жук and bug")))
	same, other := write(0, text(put(at(first, 2), at(first, 3), "one"))), write(1, text(put(at(first, 2), at(first, 3), "two")))
	cut := write(1, text(op.TextEdit{At: at(first, 4), N: 4}))
	again := write(0, text(op.TextEdit{At: at(first, 6), N: 3}))
	hidden := write(1, text(put(none, at(first, 0), "void")))
	hidden.Void = true
	absent := write(1, text(put(none, none, "absent")))
	pieces := write(0, text(put(none, none, "x"), put(at(absent, 1), at(absent, 2), "waits"), put(at(first, 10), none, "y")))
	ahead := write(0, text(op.TextEdit{At: at(absent, 2), N: 2}))
	begin, end := at(first, 0), at(first, 5)
	begin.Offset, end.Offset = 0, 11
	bold := write(1, op.Mutation{Code: op.TextMark, Key: "bold", Value: []byte{0xf5}, Edits: []op.TextEdit{{Left: begin, Right: end}}})
	for _, list := range [][]Write{{}, {first}, {first, same, other}, {first, other, cut, again, hidden, same}, {first, pieces, ahead, bold}, {bold, pieces, ahead, other, first, hidden, cut}} {
		t := new(Text)
		for _, w := range list {
			t.Apply(w)
		}
		all = append(all, t)
	}
	return all, ops, []Write{other, absent, first, pieces, same, cut}
}

func columnsOf(state []byte) (cols [columns][]byte) {
	rest := column{b: state[1:]}
	for i := range cols {
		cols[i] = slices.Clone(rest.bytes(rest.uint()))
	}
	return cols
}

func stateOf(cols *[columns][]byte) []byte {
	state := []byte{saveVersion}
	for _, c := range cols {
		state = append(binary.AppendUvarint(state, uint64(len(c))), c...)
	}
	return state
}

// TestLoadAtFault checks that the error for an invalid state names the column and the problem.
func TestLoadAtFault(t *testing.T) {
	all, ops, _ := savedExamples()
	find := func(id op.ID) *op.Operation { return ops[id] }
	load := func(text *Text, change func(c *[columns][]byte, ids []op.ID) []op.ID) error {
		state, ids := text.Save()
		cols := columnsOf(state)
		ids = change(&cols, ids)
		_, err := LoadText(stateOf(&cols), ids, find, 100)
		return err
	}
	for i, text := range all {
		if err := load(text, func(_ *[columns][]byte, ids []op.ID) []op.ID { return ids }); err != nil {
			t.Fatalf("example %d: %v", i, err)
		}
	}
	set := func(col int, b ...byte) func(*[columns][]byte, []op.ID) []op.ID {
		return func(c *[columns][]byte, ids []op.ID) []op.ID { c[col] = b; return ids }
	}
	add := func(col int, b ...byte) func(*[columns][]byte, []op.ID) []op.ID {
		return func(c *[columns][]byte, ids []op.ID) []op.ID { c[col] = append(c[col], b...); return ids }
	}
	for _, x := range []struct {
		example int
		change  func(*[columns][]byte, []op.ID) []op.ID
		want    string
	}{
		{1, add(colHead), ""},
		{1, set(colHead, 1), "head: 33 bytes are missing"},
		{1, set(colHead, 0x81, 0), "head: a number is cut off, too large or not in its shortest form"},
		{1, set(colChains, 1, 2), "chains: 62 bytes are missing"},
		{1, set(colLinks, 1, 1), "links: chain 1 comes before its turn"},
		{1, add(colLinks, 0), "links: 0 is not counted in full"},
		{1, add(colLinks, 1, 0), "links: 0 is written again"},
		{1, set(colSizes), "links: other columns are of fewer operations"},
		{1, add(colSizes, 1, 7), "sizes: 2 bytes are left over"},
		{1, set(colSizes, 1, 101), "sizes: more than 100 characters"},
		{1, set(colVoids, 1, 2), "voids: 2 is neither yes nor no"},
		{1, set(colPieces, 0, 1, 0, 11), "pieces: ranges of operation 0 are not as few as can be"},
		{1, set(colPieces, 0, 1, 1, 10), "pieces: ranges of operation 0 are shorter than it"},
		{1, set(colPieces, 1, 1, 1, 10), "links: other columns are of more operations"},
		{1, set(colRuns, 12), "runs: 12 is over 11"},
		{1, set(colRuns, 0), "runs: a run of none"},
		{1, func(c *[columns][]byte, ids []op.ID) []op.ID {
			c[colRuns], c[colPlaces] = []byte{5, 6}, []byte{0, 0}
			return ids
		}, "runs: character 6 does not begin one"},
		{1, set(colPlaces, 1), "places: 1 is over 0"},
		{1, set(colOrigins, 0, 2, 2), "origins: the neighbours of character 1 are no exception"},
		{1, set(colOrigins, 0, 31, 2), "origins: character 17 is none"},
		{1, set(colOrigins, 1, 2, 2), "origins: there are no more runs"},
		{1, set(colOrigins, 0, 2, 0), "origins: the characters are not where these put them"},
		{1, set(colHidden, 3, 0), "hidden: a range of none"},
		{1, set(colHidden, 3, 1), "again: characters are missing"},
		{1, func(c *[columns][]byte, ids []op.ID) []op.ID {
			c[colHidden], c[colAgain] = []byte{3, 1}, []byte{2}
			return ids
		}, "again: more characters than are deleted"},
		{1, set(colText, 'a'), "text: 1 characters of UTF-8, not 11"},
		{1, add(colText, 'a'), "text: 12 characters of UTF-8, not 11"},
		{1, add(colText, 0xff), "text: 12 characters of UTF-8, not 11"},
		{1, set(colWaits, 0, 0, 0), "does not wait"},
		{1, set(colWaits, 1, 0, 0), "waits: operation 1 does not write"},
		{1, set(colWaits, 0, 1, 0), "is not to be had, or writes something else"},
		{1, set(colLate, 0, 0, 0, 0), "late: a deletion is of nothing"},
		{1, set(colMarks, 1, 0), "marks: operation 1 comes before its turn"},
		{1, set(colMarks, 0, 0), "marks something else"},
		{4, func(c *[columns][]byte, ids []op.ID) []op.ID {
			c[colMarks] = append(c[colMarks], c[colMarks]...)
			return ids
		}, "is not after the one before"},
		{4, set(colMarks), "1 operations do nothing"},
		{2, func(_ *[columns][]byte, ids []op.ID) []op.ID { ids[2] = ids[0]; return ids }, "an operation is named twice"},
		{4, func(_ *[columns][]byte, ids []op.ID) []op.ID { ids[len(ids)-1] = ids[0]; return ids }, "is named twice"},
		{2, func(_ *[columns][]byte, ids []op.ID) []op.ID { return ids[:2] }, "links: more than 2 operations"},
		{2, func(_ *[columns][]byte, ids []op.ID) []op.ID { return append(ids, op.ID{9}) }, "1 operations do nothing"},
		{2, func(c *[columns][]byte, ids []op.ID) []op.ID {
			c[colChains] = append(c[colChains], c[colChains][:65]...)
			return ids
		}, "chains: one stands there twice"},
	} {
		if err := load(all[x.example], x.change); (err == nil) != (x.want == "") || err != nil && !strings.Contains(err.Error(), x.want) {
			t.Errorf("%v, want %q", err, x.want)
		}
	}
	for _, state := range [][]byte{nil, {2}, {saveVersion}, append([]byte{saveVersion}, make([]byte, columns+1)...), {saveVersion, 0xff, 0xff, 0xff, 0xff, 0x0f}} {
		if _, err := LoadText(state, nil, find, 100); err == nil {
			t.Errorf("%x is taken", state)
		}
	}
}

// FuzzLoadText loads states with two columns replaced. An accepted state must save to the same bytes, and however false
// its content, the text can be read, edited and saved again.
func FuzzLoadText(f *testing.F) {
	all, ops, late := savedExamples()
	for i, text := range all {
		state, _ := text.Save()
		for k, cols := 0, columnsOf(state); k+1 < columns; k++ {
			f.Add(uint8(i), uint8(k), cols[k], uint8(k+1), cols[k+1])
		}
	}
	f.Add(uint8(4), uint8(colPieces), []byte{1, 2, 0, 1, 7, 1}, uint8(colText), []byte("жук and bugxy")) // offsets beyond the operation's
	f.Fuzz(func(t *testing.T, which, i uint8, one []byte, k uint8, other []byte) {
		state, ids := all[int(which)%len(all)].Save()
		cols := columnsOf(state)
		cols[i%columns], cols[k%columns] = one, other
		state = stateOf(&cols)
		load := func(state []byte, ids []op.ID) (*Text, error) {
			return LoadText(state, ids, func(id op.ID) *op.Operation { return ops[id] }, 1<<12)
		}
		text, err := load(state, ids)
		if err != nil {
			return
		}
		again, names := text.Save()
		if !bytes.Equal(again, state) || !slices.Equal(names, ids) {
			t.Fatalf("%x is saved as %x", state, again)
		}
		check(t, &text.order)
		text.AppendCBOR(nil)
		text.At(func(o *op.Operation) bool { return o.ID[0] < 128 })
		for _, w := range late {
			if i, known := text.find(&w.Op.ID); !known {
				text.Apply(w)
			} else if !text.op(i).void {
				text.Void(w)
			}
		}
		check(t, &text.order)
		if edits, err := text.Edit(nil, []Patch{{Pos: text.Len() / 2, Del: text.Len() / 4, Insert: "x"}}); err != nil || len(edits) == 0 {
			t.Fatal(edits, err)
		}
		state, ids = text.Save()
		if again, err := load(state, ids); err != nil || again.String() != text.String() {
			t.Fatalf("%v: %q, saved %q", err, again, text)
		}
	})
}
