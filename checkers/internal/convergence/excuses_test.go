package convergence_test

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A subscription misses an operation at a sample, while its host has just applied another. The host then restarts, so the
// final check cannot see it.
func TestExcusesOfLaggingViews(t *testing.T) {
	type fields = map[string]any
	miss := map[string]func(*checktest.Fixture){
		"text-subscriptions": func(s *checktest.Fixture) {
			text := append(s.Say(3, "graph_create", "graph.edit", nil, []any{0, "page"}).ID[:], 0)
			s.Ask(2, fields{"do": "watch_text", "element": text, "prop": "body"})
			s.Now += 2 * time.Second
			s.Say(3, "edit_text", "text.edit", nil, []any{7, text, "body", []any{[]any{0, nil, nil, "hello"}}})
		},
		"chat-subscriptions": func(s *checktest.Fixture) {
			s.Plaza = append(s.Channel(1).ID[:], 0)
			request := s.Ask(2, fields{"do": "view_chat", "channel": s.Plaza, "subscribe": true})
			s.Reply(2, request, step.Shown, fields{"channel": s.Plaza, "name": "plaza", "messages": []any{}, "threads": []any{}})
			s.In(3, "hello")
		},
	}
	frozen := func(h sim.HostID) func(*truth.Truth) {
		return func(t *truth.Truth) {
			t.Faults = []sim.Window{{Kind: "frozen-tab", End: 10 * time.Second}}
			t.Reach = []truth.Cut{{Parts: func(a, _ sim.HostID) bool { return a == h }}}
		}
	}
	for name, c := range map[string]struct {
		setup func(*truth.Truth)
		lag   time.Duration
		fails bool
	}{
		"within the delay":    {nil, 0, false},
		"overdue":             {nil, time.Second, true},
		"frozen":              {frozen(2), time.Second, false},
		"another host frozen": {frozen(1), time.Second, true},
	} {
		for property, play := range miss {
			s := checktest.New(t, checkers.All, c.setup)
			s.Boot(2) // which reports the genesis as applied
			play(s)
			s.Sample()
			s.Now += c.lag
			s.Skip = func(sim.HostID, *optest.Op) bool { return true } // so that the next sample picks host 2
			s.Message(2, "elsewhere")
			s.Sample()
			s.Boot(2)
			got := resultOf(t, s.Finish()["convergence"], property)
			if (got.Violated > 0) != c.fails {
				t.Errorf("%s: %+v; want a violation: %t", name, got, c.fails)
			}
		}
	}
}

// Some requests of an application are invalid whatever else its host has applied.
func TestExcusesOfApplicationRequests(t *testing.T) {
	type fields = map[string]any
	rename := func(e []byte) fields { return fields{"do": "rename_document", "document": e, "title": "t"} }
	create := func(s *checktest.Fixture) []byte {
		return append(s.Say(3, "graph_create", "graph.edit", nil, []any{0, "Document"}).ID[:], 0)
	}
	for name, c := range map[string]struct {
		request  func(*checktest.Fixture) fields
		violated int
	}{
		"a document":      {func(s *checktest.Fixture) fields { return rename(create(s)) }, 0},
		"no such element": {func(*checktest.Fixture) fields { return rename(make([]byte, 33)) }, 1},
		"another type":    {func(s *checktest.Fixture) fields { return rename(append(s.Channel(1).ID[:], 0)) }, 1},
		"deleted by the same client": {func(s *checktest.Fixture) fields {
			e := create(s)
			s.Say(3, "graph_delete", "graph.edit", nil, []any{2, e})
			return rename(e)
		}, 1},
		"patches without a subscription": {func(*checktest.Fixture) fields { return fields{"do": "view_documents", "patches": true} }, 1},
	} {
		s := checktest.New(t, checkers.All, func(t *truth.Truth) { t.Hosts[2].Schema = 5 })
		s.Reply(3, s.Ask(3, c.request(s)), step.Accepted, nil)
		got := resultOf(t, s.Finish()["convergence"], "invalid-requests-denied")
		if got.Violated != c.violated {
			t.Errorf("%s: %+v; want %d violations", name, got, c.violated)
		}
	}
}
