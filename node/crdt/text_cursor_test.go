package crdt

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestCursor follows a cursor through edits before it, at it and of its character, also in a saved text (APP-EDITOR).
func TestCursor(t *testing.T) {
	text, seq := new(Text), uint64(0)
	edit := func(p Patch) Write {
		edits, err := text.Edit(nil, []Patch{p})
		if err != nil {
			t.Fatal(err)
		}
		seq++
		w := Write{Op: textOperation(op.Header{Seq: seq}, edits), Author: new(op.Key)}
		text.Apply(w)
		return w
	}
	shows := func(c Cursor, want string) {
		t.Helper()
		loaded, _ := reload(t, text)
		for _, x := range []*Text{text, loaded} {
			at, here := x.Position(c)
			all := []rune(x.String())
			if got := string(all[:at]) + "|" + string(all[at:]); !here || got != want {
				t.Errorf("%q, %v, want %q", got, here, want)
			}
		}
	}
	start := text.Cursor(7)
	first := edit(Patch{Insert: "aжcd"})
	c := text.Cursor(2)
	shows(start, "|aжcd")
	shows(text.Cursor(1), "a|жcd")
	shows(text.Cursor(99), "aжcd|")
	edit(Patch{Insert: "xy"})
	shows(c, "xyaж|cd")
	edit(Patch{Pos: 4, Insert: "z"})
	shows(c, "xyaж|zcd")
	deletion := edit(Patch{Pos: 2, Del: 3})
	shows(c, "xy|cd")
	text.Void(deletion)
	shows(c, "xyaж|zcd")
	text.Void(first)
	shows(c, "xy|z")
	if _, here := new(Text).Position(c); here {
		t.Error("a replica finds a cursor whose character has not come")
	}
}
