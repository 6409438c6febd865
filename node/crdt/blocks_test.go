package crdt

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"
	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

func raw(t rapid.TB, v any) cbor.RawMessage {
	b, err := cbor.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestBlocks(t *testing.T) {
	heading := []any{0, "heading"}
	got, err := Blocks("\u2029Plan\u2029buy bread\u2029and milk\u2029\u2029done", []Marked{
		{0, 1, BlockMark, raw(t, heading)}, {1, 9, "bold", raw(t, true)}, {5, 6, BlockMark, raw(t, []any{7, "item"})}, {25, 26, BlockMark, raw(t, heading)},
	})
	want := []Block{
		{At: 1, Kind: "heading", Text: "Plan", Marks: []Marked{{0, 4, "bold", raw(t, true)}}},
		{At: 6, Depth: 1, Kind: "item", Text: "buy bread", Marks: []Marked{{0, 3, "bold", raw(t, true)}}},
		{At: 16, Depth: 1, Text: "and milk"},
		{At: 25, Depth: 1},
		{At: 26, Kind: "heading", Text: "done"},
	}
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Fatal(diff, err)
	}
}

// TestBlocksUnderMarks checks that two operations cannot exhaust the memory of a node that displays their blocks.
func TestBlocksUnderMarks(t *testing.T) {
	text := strings.Repeat("a\u2029", 16_000)
	var marks []Marked
	for i := range 1000 {
		marks = append(marks, Marked{0, 32_000, fmt.Sprint(i), raw(t, true)})
	}
	if blocks, err := Blocks(text, marks); err != ErrParts {
		t.Errorf("%d blocks, %v", len(blocks), err)
	}
	if blocks, err := Blocks(text, marks[:10]); err != nil || len(blocks) != 16_001 || len(blocks[15_999].Marks) != 10 {
		t.Errorf("%d blocks, %v", len(blocks), err)
	}
}

// TestBlocksAreTheSpecs checks that Blocks agrees with the specification on random texts and marks.
func TestBlocksAreTheSpecs(t *testing.T) {
	values := []any{true, nil, "x", []any{0, "heading"}, []any{1, "item"}, []any{9, ""}, []any{-1, "item"}, []any{2}}
	proptest.Check(t, 90_000, func(t *rapid.T) {
		chars := rapid.SliceOfN(rapid.SampledFrom([]rune{'a', 'é', '🙂', '\n', Separator, Separator}), 0, 24).Draw(t, "text")
		var marks []Marked
		var ranges []spec.Range
		for _, name := range []string{"block", "bold", "note"} {
			for from := 0; from < len(chars); { // marks with the same name never overlap
				from += rapid.IntRange(0, 5).Draw(t, "gap")
				to := from + rapid.IntRange(1, 6).Draw(t, "length")
				if to <= len(chars) {
					marks = append(marks, Marked{from, to, name, raw(t, rapid.SampledFrom(values).Draw(t, "value"))})
				}
				from = to
			}
		}
		slices.SortFunc(marks, Marked.compare)
		for _, m := range marks {
			ranges = append(ranges, spec.Range{From: m.From, To: m.To, Name: m.Name, Value: m.Value})
		}
		want := spec.Blocks(string(chars), ranges)
		cut, err := Blocks(string(chars), marks)
		for i, b := range cut {
			got := spec.Block{At: b.At, Depth: b.Depth, Kind: b.Kind, Text: b.Text, Marks: []spec.Range{}}
			for _, m := range b.Marks {
				got.Marks = append(got.Marks, spec.Range{From: m.From, To: m.To, Name: m.Name, Value: m.Value})
			}
			if i >= len(want) || !cmp.Equal(want[i], got) {
				t.Fatalf("block %d: %+v of %+v", i, got, want)
			}
		}
		if len(cut) != len(want) || err != nil {
			t.Fatalf("%d blocks, want %d: %v", len(cut), len(want), err)
		}
	})
}
