package crdt

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Marked is a range [From, To) of visible characters that have a mark.
type Marked struct {
	From, To int
	Name     string
	Value    cbor.RawMessage
}

// Marks returns the marked ranges, ascending by (from, to, name). As in Peritext (Litt et al., "Peritext: A CRDT for
// Collaborative Rich Text Editing", 2022), a mark is anchored to characters, and where marks of the same name overlap
// the last writer wins. A mark is ignored until its anchors have arrived.
//
// Writes that are overwritten or cover only deleted text cost nothing, unless Without hides a write that would win. Only
// the bounds near an edit are looked up again.
func (t *Text) Marks() []Marked {
	tracks := t.markTracks()
	if len(tracks) == 0 {
		return nil
	}
	r := t.newMarkReader()
	ends := make([]int, len(tracks))
	for i := range tracks {
		r.addTrack(&tracks[i])
		ends[i] = len(r.marked)
	}
	t.markIndex.last = r.markReading
	t.markIndex.last.ranges = len(r.marked)
	switch {
	case r.hidesWinner:
		return t.MarksOf(t.AllMarks())
	case len(r.marked) == 0:
		return nil
	}
	return mergeMarked(r.marked, ends)
}

// mergeMarked sorts ranges that consist of sorted lists, which end at some indexes. It overwrites both arguments.
func mergeMarked(all []Marked, ends []int) []Marked {
	var merged []Marked
	for len(ends) > 1 {
		merged = slices.Grow(merged[:0], len(all))
		for i := 0; i < len(ends); i += 2 {
			middle, end := ends[i], ends[min(i+1, len(ends)-1)]
			merged = appendMerged(merged, all[len(merged):middle], all[middle:end])
			ends[i/2] = end
		}
		ends = ends[:(len(ends)+1)/2]
		all, merged = merged, all
	}
	return all
}

func appendMerged(merged, a, b []Marked) []Marked {
	for len(a) > 0 && len(b) > 0 {
		if b[0].compare(a[0]) < 0 {
			a, b = b, a
		}
		merged = append(merged, a[0])
		a = a[1:]
	}
	return append(append(merged, a...), b...)
}

// AppendMarks appends marked ranges as a CBOR array, each [from, to, name, value].
func AppendMarks(dst []byte, marked []Marked) []byte {
	dst = AppendHead(dst, MajorArray, uint64(len(marked)))
	for _, m := range marked {
		dst = AppendHead(AppendHead(AppendHead(dst, MajorArray, 4), MajorUint, uint64(m.From)), MajorUint, uint64(m.To))
		dst = append(append(AppendHead(dst, MajorText, uint64(len(m.Name))), m.Name...), m.Value...)
	}
	return dst
}

// appendMarked adds a range, or extends the last one with it. It drops one whose value is null.
func appendMarked(all []Marked, m Marked) []Marked {
	if bytes.Equal(m.Value, []byte{0xf6}) {
		return all
	}
	if len(all) > 0 {
		last := &all[len(all)-1]
		if last.To == m.From && last.Name == m.Name && bytes.Equal(last.Value, m.Value) {
			last.To = m.To
			return all
		}
	}
	return append(all, m)
}

// MarkSet is some of the writes of a text's marks.
type MarkSet []writeRef

// AllMarks returns the effective writes of marks. The result is valid until the text changes.
func (t *Text) AllMarks() MarkSet {
	if t.hidesMarks == nil {
		return t.marks
	}
	return slices.DeleteFunc(slices.Clone(t.marks), t.isHiddenMark)
}

// MarksOver returns the effective writes of marks that can cover a character from one rank to another, including those
// that are inserted between them later. It may leave out those that are overwritten there.
func (t *Text) MarksOver(from, to uint32) (over MarkSet) {
	for _, m := range t.decidingMarks(gapAfter*point(from), gapAfter*(point(to)+1)) {
		first, last, anchored := t.Covered(&m.mutation().Edits[0])
		if anchored && first <= to && from <= last {
			over = append(over, m)
		}
	}
	return over
}

// Unanchored returns those of some marks that wait for a character.
func (t *Text) Unanchored(marks MarkSet) (waiting MarkSet) {
	arrived := func(a *op.Anchor) bool { return a.Nil || t.charOf(&op.Anchor{Op: a.Op, Offset: a.Offset / 2}) != 0 }
	for _, m := range marks {
		bounds := &m.mutation().Edits[0]
		if !arrived(&bounds.Left) || !arrived(&bounds.Right) {
			waiting = append(waiting, m)
		}
	}
	return waiting
}

// MarksOf is like Marks, as if the text had no other marks than some.
func (t *Text) MarksOf(marks MarkSet) []Marked {
	if len(marks) == 0 {
		return nil
	}
	type edge struct {
		at uint32
		writeRef
		ends bool
	}
	edges := map[string][]edge{}
	for _, m := range marks {
		x := m.mutation()
		from, here := t.boundPosition(&x.Edits[0].Left, false)
		to, there := t.boundPosition(&x.Edits[0].Right, true)
		if here && there && from < to {
			edges[x.Key] = append(edges[x.Key], edge{from, m, false}, edge{to, m, true})
		}
	}
	var all []Marked
	for _, name := range slices.Sorted(maps.Keys(edges)) {
		list := edges[name]
		slices.SortFunc(list, func(a, b edge) int { return cmp.Or(cmp.Compare(a.at, b.at), a.compare(b.writeRef)) })
		var open []writeRef // ascending: the last one wins
		for i, e := range list {
			k, _ := slices.BinarySearchFunc(open, e.writeRef, writeRef.compare)
			if e.ends {
				open = slices.Delete(open, k, k+1)
			} else {
				open = slices.Insert(open, k, e.writeRef)
			}
			if len(open) == 0 || i+1 == len(list) || list[i+1].at == e.at {
				continue
			}
			all = appendMarked(all, Marked{int(e.at), int(list[i+1].at), name, open[len(open)-1].mutation().Value})
		}
	}
	slices.SortFunc(all, Marked.compare)
	return all
}

func (m Marked) compare(o Marked) int {
	if m.From != o.From {
		return cmp.Compare(m.From, o.From)
	}
	return cmp.Or(cmp.Compare(m.To, o.To), cmp.Compare(m.Name, o.Name))
}

// boundPosition returns the number of visible characters before a mark's bound, or false if its anchor has not arrived.
func (t *Text) boundPosition(a *op.Anchor, ends bool) (uint32, bool) {
	b, arrived := t.borderOf(a, ends)
	return t.countBefore(b).visible, arrived
}

// Mark returns the bounds for a mark on the n visible characters at a position. If grows is set, the mark extends to
// text inserted directly after them.
func (t *Text) Mark(from, n int, grows bool) (op.TextEdit, error) {
	if from < 0 || n <= 0 || n > t.Len()-from {
		return op.TextEdit{}, ErrPosition
	}
	begin, end := t.anchorOf(t.at(uint32(from))), op.Anchor{Nil: true}
	begin.Offset *= 2
	if !grows {
		end = t.anchorOf(t.at(uint32(from + n - 1)))
		end.Offset = 2*end.Offset + 1
	} else if from+n < t.Len() {
		end = t.anchorOf(t.at(uint32(from + n)))
		end.Offset *= 2
	}
	return op.TextEdit{Left: begin, Right: end}, nil
}

// Unmark is like Mark, for removing a mark from the characters. The removal always extends to text inserted directly
// after them. For a mark that does not grow, it also extends to text inserted directly before them: otherwise what is
// left of the mark would grow there.
func (t *Text) Unmark(from, n int, grows bool) (op.TextEdit, error) {
	bounds, err := t.Mark(from, n, true)
	if err != nil || grows {
		return bounds, err
	}
	bounds.Left = op.Anchor{Nil: true}
	if from > 0 {
		bounds.Left = t.anchorOf(t.at(uint32(from - 1)))
		bounds.Left.Offset = 2*bounds.Left.Offset + 1
	}
	return bounds, nil
}

func randomMark(v Value, draw func(int) int) op.Mutation {
	t := v.(*Text)
	if t.Len() == 0 || draw(3) > 0 {
		return randomText(v, draw)
	}
	from := draw(t.Len())
	bounds, err := t.Mark(from, 1+draw(t.Len()-from), draw(2) == 0)
	if err != nil {
		panic(err) // the generated range lies within the text
	}
	m := op.Mutation{Code: op.TextMark, Key: []string{"bold", "link"}[draw(2)], Value: cbor.RawMessage{0xf5}, Edits: []op.TextEdit{bounds}}
	if draw(3) == 0 {
		m.Value = cbor.RawMessage{0xf6}
	}
	return m
}
