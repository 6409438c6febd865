package search

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

func TestSummaryNamesWhatIsUntested(t *testing.T) {
	const ran, never, always, none = 0, 2, 3, change.NoBlock // the block after ran has run too, and that after always has not
	c := &change.Change{Blocks: make([]change.Block, 5), Lines: []change.Line{{File: "node/a.go", Number: 9, Blocks: []int{never}}}}
	add := func(file string, line int, e change.Expression) {
		e.File, e.Line, e.Text = file, line, "x"
		c.Expressions = append(c.Expressions, e)
	}
	add("node/a.go", 1, change.Expression{Condition: true, True: ran, False: ran, Differs: none, Uncompared: "that may have side effects"})
	add("node/a.go", 2, change.Expression{Condition: true, True: ran, False: ran, Differs: ran})
	add("node/a.go", 3, change.Expression{Condition: true, True: ran, False: never, Differs: never})
	add("node/a.go", 4, change.Expression{Condition: true, Deleted: true, True: none, False: none, Differs: never})
	add("node/a.go", 9, change.Expression{Condition: true, True: never, False: never, Differs: never})
	add("node/a.go", 5, change.Expression{True: none, False: none, Differs: always})
	add("node/uses.go", 5, change.Expression{True: none, False: none, Differs: never})
	d := newDirector(DirectedOptions{}, c)
	d.ran[ran], d.ran[ran+1], d.ran[always] = true, true, true
	d.Summary() // which must leave nothing behind for the next
	s := d.Summary()
	want := []string{
		"node/a.go:3: `x` was never false, and never differed from the old condition",
		"node/a.go:4: `x` is deleted, which never made a difference",
		"node/uses.go:5: `x` never differed from the old value",
		"node/a.go:1: `x` was not compared with the old condition, as that may have side effects",
		"node/a.go:5: `x` differed from the old value every time, so a difference singles out no run",
	}
	if got := s.UntestedText(9); !slices.Equal(got, want) {
		t.Errorf("got\n%s", strings.Join(got, "\n"))
	}
	if got := s.UntestedText(1); !slices.Equal(got, []string{want[0], "and 4 more gaps"}) {
		t.Errorf("got %q", got)
	}
}

func TestSummaryNamesRareAndUncomparedChanges(t *testing.T) {
	c := &change.Change{After: change.Sources{"node/a.go": []byte("\toften()\n\tnine()\n\tsetup()\n\tblind()\n")}}
	for i, function := range []string{"compared", "compared", "compared", "blind"} {
		c.Blocks = append(c.Blocks, change.Block{Function: function})
		c.Lines = append(c.Lines, change.Line{File: "node/a.go", Number: i + 1, Blocks: []int{i}})
	}
	c.Blocks = append(c.Blocks, change.Block{Function: "compared", Kind: change.Difference})
	d := newDirector(DirectedOptions{}, c)
	d.countReach(&probed.Result{Reached: []probed.Reach{{Block: 0}, {Block: 3}}, Setup: []int{2}})
	for range 9 {
		d.countReach(&probed.Result{Reached: []probed.Reach{{Block: 0}, {Block: 1}, {Block: 3}}})
	}
	s := d.Summary()
	want := []string{
		"node/a.go:2: `nine()` was reached by only 9 runs",
		"node/a.go:4: `blind()` is in a function where nothing could be compared with the old code",
	}
	if got := s.UntestedText(9); !slices.Equal(got, want) {
		t.Fatalf("got\n%s", strings.Join(got, "\n"))
	}
	rare := s.Untested()[0]
	rare.Merge(ChangedExpression{Runs: 1})
	if rare.Gap() != "" {
		t.Errorf("with another shard's run, it %s", rare.Gap())
	}
}
