package search

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
)

func TestSummaryNamesWhatIsUntested(t *testing.T) {
	const ran, never, none = 0, 1, change.NoBlock
	c := &change.Change{Blocks: make([]change.Block, 2), Lines: []change.Line{{File: "node/a.go", Number: 9, Blocks: []int{never}}}}
	add := func(file string, line int, e change.Expression) {
		e.File, e.Line, e.Text = file, line, "x"
		c.Expressions = append(c.Expressions, e)
	}
	add("node/a.go", 1, change.Expression{Condition: true, True: ran, False: ran, Differs: none, Uncompared: "that may have side effects"})
	add("node/a.go", 2, change.Expression{Condition: true, True: ran, False: ran, Differs: ran})
	add("node/a.go", 3, change.Expression{Condition: true, True: ran, False: never, Differs: never})
	add("node/a.go", 4, change.Expression{Condition: true, Deleted: true, True: none, False: none, Differs: never})
	add("node/a.go", 9, change.Expression{Condition: true, True: never, False: never, Differs: never})
	add("node/uses.go", 5, change.Expression{True: none, False: none, Differs: never})
	d := newDirector(DirectedOptions{}, c)
	d.ran[ran] = true
	d.Summary() // which must leave nothing behind for the next
	s := d.Summary()
	want := []string{
		"node/a.go:3: `x` was never false, and never differed from the old condition",
		"node/a.go:4: `x` is deleted, which never made a difference",
		"node/uses.go:5: `x` never differed from the old value",
		"node/a.go:1: `x` was not compared with the old condition, as that may have side effects",
	}
	if got := s.UntestedText(9); !slices.Equal(got, want) {
		t.Errorf("got\n%s", strings.Join(got, "\n"))
	}
	if got := s.UntestedText(1); !slices.Equal(got, []string{want[0], "and 3 more expressions"}) {
		t.Errorf("got %q", got)
	}
}
