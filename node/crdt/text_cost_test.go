package crdt

import (
	"math/bits"
	"runtime"
	"strings"
	"testing"
)

// TestStringRereadsOnlyWhatChanged counts the characters that are read again, by altering them in their operations.
func TestStringRereadsOnlyWhatChanged(t *testing.T) {
	var x markedText
	for i := range 3000 {
		x.edit(t, Patch{Pos: i * 7919 % (x.Len() + 1), Insert: "aaaaa"})
	}
	size := len(x.String())
	for _, o := range x.ops {
		o.Mutations[0].Edits[0].Text = "bbbbb"
	}
	x.edit(t, Patch{Pos: size / 2, Insert: "c"})
	if reread := strings.Count(x.String(), "b"); reread > size/100 {
		t.Errorf("after one edit, %d of %d characters were read again", reread, size)
	}
}

func allocatedBytes(f func()) uint64 {
	var before, after runtime.MemStats
	f()
	runtime.ReadMemStats(&before)
	for range 20 {
		f()
	}
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

func TestOverwrittenMarksCostNothing(t *testing.T) {
	for name, use := range map[string]func(*markedText){
		"reading marks":              func(x *markedText) { x.Marks() },
		"typing beside deleted text": func(x *markedText) { _, _ = x.Edit(nil, []Patch{{Pos: 3, Insert: "x"}}) },
		"hiding operations":          func(x *markedText) { x.Hiding(nil, func() { x.Marks() }) },
	} {
		cost := func(marks int) uint64 {
			var x markedText
			x.edit(t, Patch{Insert: "some words"})
			x.edit(t, Patch{Pos: 3, Del: 2})
			for range marks {
				x.play(t, markStep{At: 1, N: 5, Name: "bold", Text: "b"})
			}
			return allocatedBytes(func() { use(&x) })
		}
		if few, many := cost(50), cost(500); many > 2*few {
			t.Errorf("%s allocates %d bytes after 500 marks, and %d after 50", name, many, few)
		}
	}
}

func TestMarksLooksUpOnlyBoundsNearAnEdit(t *testing.T) {
	const marks = 500
	var x markedText
	x.edit(t, Patch{Insert: strings.Repeat("word ", marks)})
	for i := range marks {
		x.play(t, markStep{At: 5 * i, N: 3, Name: "bold", Text: "b"})
	}
	x.Marks()
	x.edit(t, Patch{Pos: 700, Insert: "new"}, Patch{Pos: 1900, Del: 3})
	ranges := x.Marks()
	if lookups := x.markIndex.last.lookups; lookups > 2*bits.Len(2*marks) || len(ranges) < marks-1 {
		t.Errorf("after two patches, %d ranges need %d lookups", len(ranges), lookups)
	}
}
