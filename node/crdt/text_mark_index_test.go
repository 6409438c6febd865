package crdt

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// concurrentWrites returns edits and marks of three authors, who see each other's late.
func concurrentWrites(r *rand.Rand, n int) (writes []Write) {
	var authors [3]writer
	for i := range authors {
		authors[i] = writer{key: op.Key{byte(i + 1)}, text: new(Text), held: map[op.ID]bool{}}
	}
	for i := range n {
		w := &authors[r.IntN(len(authors))]
		for _, earlier := range writes[:max(0, i-r.IntN(8))] {
			w.receive(earlier.Op, earlier.Author)
		}
		m := randomMark(w.text, r.IntN)
		at := r.IntN(w.text.Len() + 1)
		if m.Code == op.TextMark && at < w.text.Len() && r.IntN(4) > 0 {
			m.Edits[0], _ = w.text.Unmark(at, 1+r.IntN(min(60, w.text.Len()-at)), r.IntN(2) == 0)
		} else if m.Code == op.Text && r.IntN(2) == 0 {
			m.Edits, _ = w.text.Edit(nil, []Patch{{at, min(r.IntN(40), w.text.Len()-at), strings.Repeat("abж", 1+r.IntN(50))}})
		}
		if last := m.Edits[len(m.Edits)-1]; last.Insert && r.IntN(10) == 0 { // an erased insertion deletes itself
			m.Edits = append(m.Edits, op.TextEdit{At: op.Anchor{Offset: last.Offset}, N: last.N})
		}
		m.Element, m.Prop = textElement, "body"
		w.seq++
		o := operation(op.TextEditing, op.Header{Device: w.key, Seq: w.seq, Clock: uint64(i + r.IntN(8))}, m)
		w.receive(o, &w.key)
		writes = append(writes, Write{Op: o, Author: &w.key})
	}
	return writes
}

// checkAgainstScans compares what the last string and the index of marks give with a pass over all runs and all marks.
func checkAgainstScans(t *testing.T, x *Text, in func(*op.Operation) bool, r *rand.Rand) {
	t.Helper()
	defer x.checkout(in)()
	if got, want := x.String(), x.Slice(0, x.Len()); got != want {
		t.Fatalf("the text is %q, want %q", got, want)
	}
	if got, want := x.Marks(), x.MarksOf(x.AllMarks()); !reflect.DeepEqual(got, want) {
		t.Fatalf("the marks are %v, want %v", got, want)
	}
	left := gapAfter * point(r.IntN(int(x.chars())+1))
	right := left + 20*gapAfter
	bounds := x.boundsBetween(in, left, right)
	for at := left; at <= right; at += onChar {
		want, got := map[string]writeRef{}, map[string]writeRef{}
		for _, m := range x.AllMarks() {
			begin, begins := x.bound(m, &m.mutation().Edits[0].Left, false)
			end, ends := x.bound(m, &m.mutation().Edits[0].Right, true)
			covers := begins && ends && begin.at < at && at < end.at
			if covers && (in == nil || in(m.op)) {
				want[m.mutation().Key] = m
			}
		}
		for name, open := range marksAt(bounds, at) {
			if len(open) > 0 {
				got[name] = open[len(open)-1]
			}
		}
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("an insertion finds the marks %v at point %d, want %v", got, at, want)
		}
	}
}

// TestKeptReadsEqualScans applies some writes late, as after a late decryption, and invalidates and restores others.
func TestKeptReadsEqualScans(t *testing.T) {
	for seed := range uint64(12) {
		r := rand.New(rand.NewPCG(seed, 0))
		writes := concurrentWrites(r, 120)
		for range 10 {
			i := r.IntN(len(writes) - 10)
			slices.Reverse(writes[i : i+r.IntN(10)])
		}
		x := new(Text)
		for i := range writes {
			x.Apply(writes[i])
			switch earlier := &writes[r.IntN(i+1)]; {
			case earlier.Again:
				x.Apply(*earlier)
				earlier.Again = false
			case r.IntN(6) == 0:
				x.Void(*earlier)
				earlier.Again = true
			}
			checkAgainstScans(t, x, nil, r)
			recent := writes[i-r.IntN(min(i+1, 10))].Op
			switch r.IntN(4) {
			case 0:
				x.Hiding([]op.ID{recent.ID}, func() { checkAgainstScans(t, x, nil, r) })
			case 1:
				checkAgainstScans(t, x, func(o *op.Operation) bool { return o.Seq < recent.Seq }, r)
			}
		}
		if x.lastString == nil {
			t.Errorf("seed %d: the text is too short to be kept", seed)
		}
	}
}
