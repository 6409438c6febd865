package model

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// growHistory adds n operations of eight writers to a space, and calls added after each. A writer usually follows the
// last operation of another one. Some operations are lost, so nothing follows them, and in every other period of 200
// operations a partition separates the writers.
func growHistory(n int, added func(*Space, *Operation)) *Space {
	s, r := newSpace(decode.Key{}, 0), rand.New(rand.NewPCG(1, 2))
	var tips [8]*Operation
	for i := range n {
		o := &Operation{Space: s, Index: i}
		writer, other := r.IntN(len(tips)), r.IntN(len(tips))
		if i/200%2 == 1 {
			other = other&^1 | writer&1
		}
		for _, parent := range []*Operation{tips[writer], tips[other]} {
			if parent != nil {
				o.Parents = append(o.Parents, parent)
			}
		}
		if s.Ops = append(s.Ops, o); r.IntN(20) > 0 {
			tips[writer] = o
		}
		added(s, o)
	}
	return s
}

// TestPastOf compares causal pasts with their definition, both while the space grows and afterwards.
func TestPastOf(t *testing.T) {
	var want []container.Bitset
	check := func(s *Space, o *Operation) {
		if got := s.PastOf(o).Members(); !slices.Equal(got, want[o.Index].Members()) {
			t.Fatalf("the past of operation %d is %v, want %v", o.Index, got, want[o.Index].Members())
		}
	}
	s := growHistory(700, func(s *Space, o *Operation) {
		var past container.Bitset
		for _, parent := range o.Parents {
			past = past.Union(want[parent.Index].With(parent.Index))
		}
		want = append(want, past)
		check(s, o)
	})
	for _, o := range s.Ops {
		check(s, o)
	}
	last, foreign := s.Ops[len(s.Ops)-1], &Operation{Space: newSpace(decode.Key{1}, 1), Index: 5000}
	if got := s.Closure(s.PastOf(last), []*Operation{{Space: s, Index: -1}, foreign}); got.Count() > 0 {
		t.Errorf("roots outside the space have the closure %v", got.Members())
	}
}

// TestPastOfVisitsRecentOperations checks that the visits for one causal past do not grow with the history.
func TestPastOfVisitsRecentOperations(t *testing.T) {
	visits := func(n int) float64 {
		s := growHistory(n, func(s *Space, o *Operation) { s.PastOf(o) })
		return float64(s.ancestry.visits) / float64(n)
	}
	if few, many := visits(800), visits(8000); many > 1.5*few {
		t.Errorf("a past costs %.0f visits, and %.0f in a history of ten times the length", few, many)
	}
}
