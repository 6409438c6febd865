package crdt

import (
	"math"
	"slices"
	"sort"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// markIndex says which write of a mark wins where. It refers to characters, whose order no edit changes, so only another mark
// changes it. It includes the marks that Without hides: leaving out a write matters only where that wins.
type markIndex struct {
	tracks  []markTrack // ascending by name
	pending []writeRef  // the effective writes that are new, or wait for a character

	last markReading
}

// markTrack divides a text among the writes of one name.
type markTrack struct {
	name      string
	stretches []stretch // ascending from the start of the text; neighbours have different winners
}

// stretch lasts up to the next one, or to the end of the text.
type stretch struct {
	from   border
	winner writeRef        // zero where no write covers it
	value  cbor.RawMessage // of the winner, so that a reading need not visit its operation

	at     charCount // of from, in the reading with the number readIn
	readIn uint64
}

// border is the place just before or after a character. For char 0 that is before or after the whole text.
type border struct {
	char  char
	after bool
}

// borderOf returns that of a mark's bound, or false if its anchor has not arrived.
func (t *Text) borderOf(a *op.Anchor, ends bool) (border, bool) {
	if a.Nil {
		return border{after: ends}, true
	}
	c := t.charOf(&op.Anchor{Op: a.Op, Offset: a.Offset / 2})
	return border{c, a.Offset%2 == 1}, c != 0
}

func (t *Text) pointAt(b border) point {
	switch {
	case b.char == 0 && b.after:
		return math.MaxInt64
	case b.char == 0:
		return math.MinInt64
	case b.after:
		return t.point(b.char, boundAfter)
	}
	return t.point(b.char, boundBefore)
}

// countBefore returns the characters before a border.
func (t *Text) countBefore(b border) charCount {
	switch {
	case b.char != 0:
		return t.countUpTo(b.char, b.after)
	case b.after:
		return charCount{uint32(t.chars()), t.visible()}
	}
	return charCount{}
}

// markTracks brings the index up to date, and returns its tracks.
func (t *Text) markTracks() []markTrack {
	if len(t.marks) == 0 {
		return nil
	}
	if t.markIndex == nil {
		t.markIndex = &markIndex{pending: slices.Clone(t.marks)}
	}
	x := t.markIndex
	var waiting []writeRef
	for _, m := range x.pending {
		bounds := &m.mutation().Edits[0]
		from, here := t.borderOf(&bounds.Left, false)
		to, there := t.borderOf(&bounds.Right, true)
		if !here || !there {
			waiting = append(waiting, m)
		} else if t.pointAt(from) < t.pointAt(to) {
			x.track(m.mutation().Key).add(t, m, from, to)
		}
	}
	x.pending = waiting
	return x.tracks
}

// track returns that of a name, which it adds if necessary.
func (x *markIndex) track(name string) *markTrack {
	i, found := slices.BinarySearchFunc(x.tracks, name, func(k markTrack, name string) int { return strings.Compare(k.name, name) })
	if !found {
		x.tracks = slices.Insert(x.tracks, i, markTrack{name, []stretch{{}}})
	}
	return &x.tracks[i]
}

// add gives a write the stretches between two borders that no later write has.
func (k *markTrack) add(t *Text, m writeRef, from, to border) {
	first := k.cut(t, from)
	end := k.cut(t, to)
	for i := first; i < end; i++ {
		s := &k.stretches[i]
		if s.winner.op == nil || s.winner.compare(m) < 0 {
			s.winner = m
			s.value = m.mutation().Value
		}
	}
	first = max(first-1, 0)
	joined := slices.CompactFunc(k.stretches[first:end+1], func(a, b stretch) bool { return a.winner == b.winner })
	k.stretches = slices.Delete(k.stretches, first+len(joined), end+1)
}

// cut makes a stretch begin at a border, and returns its index.
func (k *markTrack) cut(t *Text, b border) int {
	i := k.find(t, t.pointAt(b))
	if k.stretches[i].from == b {
		return i
	}
	k.stretches = slices.Insert(k.stretches, i+1, stretch{from: b, winner: k.stretches[i].winner, value: k.stretches[i].value})
	return i + 1
}

// find returns the index of the stretch that has a point.
func (k *markTrack) find(t *Text, at point) int {
	return sort.Search(len(k.stretches)-1, func(i int) bool { return t.pointAt(k.stretches[i+1].from) > at })
}

// decidingMarks returns writes, ascending, that give the points from left to right the same marks as AllMarks. These are the
// winners there, unless one of them is hidden.
func (t *Text) decidingMarks(left, right point) (winners MarkSet) {
	for _, k := range t.markTracks() {
		for _, s := range k.stretches[k.find(t, left) : k.find(t, max(left, right))+1] {
			if s.winner.op != nil {
				winners = append(winners, s.winner)
			}
		}
	}
	if slices.ContainsFunc(winners, t.isHiddenMark) {
		return t.AllMarks()
	}
	slices.SortFunc(winners, writeRef.compare)
	return slices.Compact(winners)
}

func (t *Text) isHiddenMark(m writeRef) bool { return t.hidesMarks != nil && t.hidesMarks(m.op.ID) }
