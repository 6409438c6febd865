package convergence_test

import (
	"encoding/hex"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// asker has three notes in a space, the third of which answers the second, and that one the first; the fourth note was deleted.
type asker struct {
	*checktest.Fixture
	notes [4][]byte
}

func newAsker(t *testing.T) *asker {
	a := &asker{Fixture: checktest.New(t, checkers.All, nil)}
	made := a.Say(3, "graph_create", "graph.edit", nil, []any{model.CreateNode, "note"}, []any{model.CreateNode, "note"}, []any{model.CreateNode, "draft"}, []any{model.CreateNode, "note"})
	for i := range a.notes {
		a.notes[i] = append(made.ID[:], byte(i))
	}
	n := a.notes
	a.Say(3, "graph_set", "graph.edit", nil,
		[]any{model.SetRegister, n[0], "title", "The GRAPH of graphs"}, []any{model.SetRegister, n[1], "title", "graph, graph & graph"}, []any{model.SetMeta, n[2], "colour", "Straße"},
		[]any{model.AddCount, n[0], "votes", 3}, []any{model.SetRegister, n[1], "big", 1<<53 + 1}, []any{model.AddCount, n[1], "votes", -2}, []any{model.AddValue, n[0], "tags", "red"}, []any{model.AddValue, n[0], "tags", []any{1, 2}},
		[]any{model.CreateRelation, "answers", n[2], n[1]}, []any{model.CreateRelation, "answers", n[1], n[0]}, []any{model.DeleteElement, n[3]}, []any{model.SetRegister, n[3], "title", "graph"})
	a.Say(3, "edit_text", "text.edit", nil, []any{model.EditText, n[2], "body", []any{[]any{0, nil, nil, "a graph by day"}}})
	a.Signers[2].Schema = 2
	a.Say(3, "map_put", "structure.edit", nil,
		[]any{model.PutEntry, n[2], "cells", "a1", "day", []any{}}, []any{model.AssignValue, n[2], "due", 1.5, []any{}}, []any{model.InsertItem, n[2], "steps", nil, nil, "walk"},
		[]any{model.MoveBranch, n[2], "outline", n[1], n[2], 7})
	a.Signers[2].Schema = 1
	return a
}

// answers has host 2 answer a query.
func (a *asker) answers(query string, answer map[string]any) {
	a.Now += time.Millisecond
	a.Reply(2, a.Ask(2, map[string]any{"do": "query", "query": query}), step.Shown, answer)
}

func (a *asker) elements(places ...int) map[string]any {
	ids := [][]byte{}
	for _, i := range places {
		ids = append(ids, a.notes[i])
	}
	return map[string]any{"elements": ids}
}

// TestInquiries: right answers to all that can be asked pass, and none of them is passed over.
func TestInquiries(t *testing.T) {
	a := newAsker(t)
	n := 0
	for query, answer := range map[string]any{
		`note`: []int{0, 1}, `*[title]`: []int{0, 1}, `nothing`: []int{}, `draft|count`: 1.0, ` * [ votes ] | first 1`: []int{0}, `note | first 99999999999999999999`: []int{0, 1},
		`*[title@"graph"]`: []int{1, 0}, `*[*@"Graph"]`: []int{1, 0, 2}, `*[title@"graph of"]`: []int{0}, `*[title@"day"]`: []int{}, `*[*@"graph day"]`: []int{2}, `*[colour@"STRASSE"]`: []int{2},
		`note[title~"GRAPHS"]`: []int{0}, `note[title<"a"]`: []int{0}, `note[title>="a"]`: []int{1},
		`*[votes<-1]`: []int{1}, `*[big>9007199254740992]`: []int{1}, `*[big<=9007199254740992]`: []int{}, `*[votes<=3,votes!=3]`: []int{1}, `*[votes>2.5]`: []int{0}, `*[due>1, due=1.5]`: []int{2}, `*[tags="red"]`: []int{0}, `*[tags=[1,2]]`: []int{0},
		`*[cells="day"]`: []int{2}, `*[steps="walk"]`: []int{2}, `*[outline=7]`: []int{2}, `*[due=null]`: []int{},
		`note | sum votes`: 1.0, `note | mean votes`: 0.5, `* | min votes`: -2.0, `* | max votes`: 3.0, `draft | max votes`: math.NaN(), `draft | sum votes`: 0.0,
		`draft ->answers *`: []int{1}, `draft ->answers:2 *`: []int{0, 1}, `draft <-* *`: []int{}, `note[votes=3] <-"answers" *`: []int{1}, `note[votes=-2] <->*:1 *`: []int{0, 2}, `draft ->follows *`: []int{},
		"#" + hex.EncodeToString(a.notes[1]): []int{1}, "#" + hex.EncodeToString(a.notes[0][:32]) + "[title]": []int{0, 1},
	} {
		n++
		if places, are := answer.([]int); are {
			a.answers(query, a.elements(places...))
		} else {
			a.answers(query, map[string]any{"total": answer})
		}
	}
	v := a.Finish()["convergence"]
	if v.Outcome != sim.Pass {
		t.Errorf("%v: %s", v.Outcome, v.Why)
	}
	for _, m := range v.Metrics {
		if m.Name == "queries answered as their hosts had it" && int(m.Value) != n {
			t.Errorf("%v of %d were judged", m.Value, n)
		}
	}
}

// TestMisanswered: what is not what the host had when it was asked.
func TestMisanswered(t *testing.T) {
	for name, c := range map[string]struct {
		words string
		play  func(a *asker)
	}{
		"in order of creation":         {"otherwise than its 4 operations have it: 2 elements", func(a *asker) { a.answers(`*[title@"graph"]`, a.elements(0, 1)) }},
		"with what was deleted":        {"otherwise than", func(a *asker) { a.answers(`*[title@"graph"]`, a.elements(1, 0, 3)) }},
		"without one":                  {"otherwise than", func(a *asker) { a.answers(`note`, a.elements(0)) }},
		"as another count":             {"otherwise than", func(a *asker) { a.answers(`note | count`, map[string]any{"total": 3.0}) }},
		"though nobody can read it":    {"did not deny request", func(a *asker) { a.answers(`note[`, a.elements()) }},
		"not at all, though it is one": {"which makes sense", func(a *asker) { a.deny(`note | count`) }},
		"not at all, for it is none":   {"", func(a *asker) { a.deny(`note | counts`) }},
		"as it was before": {"otherwise than its 5 operations", func(a *asker) {
			a.Say(3, "graph_set", "graph.edit", nil, []any{model.SetRegister, a.notes[0], "title", "else"})
			a.answers(`*[title@"graph"]`, a.elements(1, 0))
		}},
		"without what came later": {"", func(a *asker) {
			a.answers(`*[title@"graph"]`, a.elements(1, 0))
			a.Say(3, "graph_set", "graph.edit", nil, []any{model.SetRegister, a.notes[0], "title", "else"})
		}},
	} {
		t.Run(name, func(t *testing.T) {
			a := newAsker(t)
			c.play(a)
			v := a.Finish()["convergence"]
			if c.words == "" && v.Outcome != sim.Pass || c.words != "" && (v.Outcome != sim.Fail || !strings.Contains(v.Why, c.words)) {
				t.Errorf("%v: %s\nwant %q", v.Outcome, v.Why, c.words)
			}
		})
	}
}

// deny has host 2, whose person has signed in, deny a query.
func (a *asker) deny(query string) {
	a.Reply(2, a.Ask(2, map[string]any{"do": "sign_in", "seed": make([]byte, 32)}), step.Shown, map[string]any{"signed_in": true})
	a.Now += time.Millisecond
	a.Reply(2, a.Ask(2, map[string]any{"do": "query", "query": query}), step.Denied, map[string]any{"why": "no"})
}
