package resources

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestQueuesAreHeldToTheTruth(t *testing.T) {
	for _, c := range []struct {
		answer, words string
		most          float64
	}{
		{"journal.refused.0a 8 8\njournal.refused.0b 3 8\njournal.unsaved 99 -\n", "", 8},
		{"journal.refused.0a 9 16\n", "bounds/queue-lengths: host 1 overfilled queue journal.refused.0a (want at most 8, got 9)", 9},
		{"journal.refused 9 -\n", "want at most 8", 9},
		{"journal.refused 1 8\njournal.refusals 1 8\n", "does not know", 1},
		{"journal.refused many 8\n", "without a length", 0},
	} {
		b := NewBounds(&truth.Truth{}, nil)
		b.checkQueues(time.Second, 1, map[string]int{"journal.refused": 8}, []byte("\x01"+c.answer))
		v := b.Verdict(sim.End{})
		if (v.Outcome == sim.Fail) != (c.words != "") || !strings.Contains(v.Why, c.words) {
			t.Errorf("%q: %v: %s\nwant %q", c.answer, v.Outcome, v.Why, c.words)
		}
		if !slices.Contains(v.Metrics, sim.Metric{Name: "most in journal.refused", Value: c.most}) {
			t.Errorf("%q: %v, want %v", c.answer, v.Metrics, c.most)
		}
	}
}
