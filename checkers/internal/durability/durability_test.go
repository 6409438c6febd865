package durability_test

import (
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestUnansweredReads checks that a read does not count as a write when its host goes down before it replies.
func TestUnansweredReads(t *testing.T) {
	s := checktest.New(t, checkers.All, nil)
	for _, do := range []string{"query", "find", "list_channels", "export_space", "import_space", "view_storage"} {
		s.Ask(2, map[string]any{"do": do})
	}
	for _, m := range s.Finish()["durability"].Metrics {
		if m.Name == "requests that write" && m.Value != 0 {
			t.Errorf("%v requests that read are taken for ones that write", m.Value)
		}
	}
}

// TestCrashBeforeTheDeadline checks that a request is not timed if its host goes down before it is due.
func TestCrashBeforeTheDeadline(t *testing.T) {
	for _, c := range []struct {
		after time.Duration
		want  string
	}{{0, "1 of 1 without a fault"}, {time.Second, "1 of 2 without a fault"}} {
		s := checktest.New(t, checkers.All, nil)
		s.Channel(1)
		s.Receipts = 0
		s.Message(3, "forgotten")
		s.Now += c.after
		s.Event(3, sim.OnCrash, nil, nil)
		s.Boot(3)
		if v := s.Finish()["durability"]; !strings.Contains(v.Why, c.want) {
			t.Errorf("down %v later: %s; want %s", c.after, v.Why, c.want)
		}
	}
}
