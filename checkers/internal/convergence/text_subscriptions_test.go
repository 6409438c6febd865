package convergence_test

import (
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestWatchedTexts shows host 2 the edits of a text, of which the second follows the first, in one picture or more.
func TestWatchedTexts(t *testing.T) {
	type ids [][]*optest.Op
	for name, c := range map[string]struct {
		words string
		shown func(first, second, other *optest.Op) ids
		then  func(s *checktest.Fixture, request uint64)
	}{
		"each once":                             {"", func(a, b, _ *optest.Op) ids { return ids{{a}, {b}} }, nil},
		"together":                              {"", func(a, b, _ *optest.Op) ids { return ids{{a, b}} }, nil},
		"twice":                                 {"is shown as new twice", func(a, b, _ *optest.Op) ids { return ids{{a}, {a, b}} }, nil},
		"as another's":                          {"wrote it", func(a, b, _ *optest.Op) ids { return ids{{a}, {b}} }, nil},
		"one lacks":                             {"is not shown", func(a, _, _ *optest.Op) ids { return ids{{a}} }, nil},
		"none":                                  {"is not shown", func(_, _, _ *optest.Op) ids { return nil }, nil},
		"backwards":                             {"which it follows", func(a, b, _ *optest.Op) ids { return ids{{b}, {a}} }, nil},
		"an edit of another text":               {"which is no edit of it", func(a, b, o *optest.Op) ids { return ids{{a}, {o, b}} }, nil},
		"one that nobody made":                  {"which is no edit of it", func(a, b, _ *optest.Op) ids { return ids{{a}, {b, &optest.Op{}}} }, nil},
		"nothing, for its host went down since": {"", func(_, _, _ *optest.Op) ids { return nil }, func(s *checktest.Fixture, _ uint64) { s.Boot(2) }},
		"nothing, for it was denied": {"", func(_, _, _ *optest.Op) ids { return nil }, func(s *checktest.Fixture, request uint64) {
			s.Reply(2, request, step.Denied, map[string]any{"why": "too many subscriptions"})
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := checktest.New(t, checkers.All, nil)
			made := s.Say(3, "graph_create", "graph.edit", nil, []any{0, "page"}, []any{0, "page"})
			text, otherText := append(made.ID[:], 0), append(made.ID[:], 1)
			request := s.Ask(2, map[string]any{"do": "watch_text", "element": text, "prop": "body"})
			edit := func(element []byte, words string) *optest.Op {
				return s.Say(3, "edit_text", "text.edit", nil, []any{7, element, "body", []any{[]any{0, nil, nil, words}}})
			}
			first, other, second := edit(text, "hello"), edit(otherText, "aside"), edit(text, "well, ")
			for _, picture := range c.shown(first, second, other) {
				ops := []any{}
				for _, w := range picture {
					author := optest.PublicKey(s.Signers[2].Identity)
					if name == "as another's" {
						author = optest.PublicKey(s.Signers[3].Identity)
					}
					ops = append(ops, map[string]any{"id": w.ID[:], "author": author[:]})
				}
				s.Reply(2, request, step.Shown, map[string]any{"ops": ops})
			}
			if s.Now += 2 * time.Second; c.then != nil {
				c.then(s, request)
			}
			v := s.Finish()["convergence"]
			if c.words == "" && v.Outcome != sim.Pass || c.words != "" && (v.Outcome != sim.Fail || !strings.Contains(v.Why, c.words)) {
				t.Errorf("%v: %s\nwant %q", v.Outcome, v.Why, c.words)
			}
		})
	}
}
