package checkers_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// flaw is an operation that breaks one rule, and a variant that just keeps it.
type flaw struct {
	name, words string
	kind        string // graph.edit if it has none
	bad, good   []any  // mutations of a new note
	wrong, fit  any    // arguments
	spoil       func(h map[int]any)
}

func flaws(s *checktest.Fixture) []flaw {
	own, end := 0, any(nil)
	text := func(left any, words string) []any {
		return []any{7, own, "body", []any{[]any{0, end, end, "ab"}, []any{0, left, end, words}}}
	}
	count := []any{6, own, "visits", 1}
	many := func(n int) []any { return slices.Repeat([]any{count}, n-1) }
	value := func(n int) []any { return []any{3, own, "title", strings.Repeat("x", n-3)} }
	low, high := bytes.Repeat([]byte{1}, 33), bytes.Repeat([]byte{2}, 33)
	remove := func(dots ...any) []any { return []any{5, own, "tags", "x", dots} }
	who := optest.Names([]*optest.Signer{optest.NewSigner("nina"), optest.NewSigner("nora")})
	one, two := who[0], who[1]
	task := s.Genesis.ID[:]
	return []flaw{
		{name: "too many mutations", words: "over a limit", bad: many(257), good: many(256)},
		{name: "a value too long", words: "a value over the limit", bad: []any{value(4097)}, good: []any{value(4096)}},
		{name: "a text beside the text", words: "out of range", bad: []any{text(2, "c")}, good: []any{text(1, "c")}},
		{name: "an insertion of nothing", words: "an edit is empty", bad: []any{text(0, "")}, good: []any{text(0, "c")}},
		{name: "a deletion of nothing", words: "an edit is empty", bad: []any{text(0, "c"), []any{7, own, "body", []any{[]any{1, 0, 0}}}},
			good: []any{text(0, "c"), []any{7, own, "body", []any{[]any{1, 0, 1}}}}},
		{name: "a relation to itself", words: "mutation 1: it refers to no element", bad: []any{[]any{1, "link", 0, 1}}, good: []any{[]any{1, "link", 0, 0}}},
		{name: "a relation to a count", words: "mutation 2: it refers to no element", bad: []any{count, []any{1, "link", 0, 1}}, good: []any{count, []any{1, "link", 0, 0}}},
		{name: "removals that descend", words: "not ascending", bad: []any{remove(high, low)}, good: []any{remove(low, high)}},
		{name: "a removal twice", words: "not ascending", bad: []any{remove(low, low)}, good: []any{remove(low)}},
		{name: "a mutation too long", words: "parts, code 0 has 2", bad: []any{[]any{0, "note", 0}}, good: []any{[]any{0, "note"}}},
		{name: "a count by words", words: "not an integer", bad: []any{[]any{6, own, "visits", "one"}}, good: []any{[]any{6, own, "visits", -1}}},

		{name: "a field missing", words: "field 9 is missing", spoil: func(h map[int]any) { delete(h, 9) }},
		{name: "a field that is null", words: "field 9 is missing", spoil: func(h map[int]any) { h[9] = nil }},
		{name: "an identity amid a chain", words: "field 11 is missing or not allowed", spoil: func(h map[int]any) { h[11] = one }},
		{name: "no deps in a list", words: "field 6 is missing or not allowed", spoil: func(h map[int]any) { h[6] = []any{} }},
		{name: "prev among the deps", words: "prev is among them", spoil: func(h map[int]any) { h[6] = []any{h[5]} }},
		{name: "a kind of another schema", words: "its kind is of schema 1", spoil: func(h map[int]any) { h[8] = 2 }},

		{name: "a grant to nobody", words: "argument 0", kind: "rights.grant", wrong: map[int]any{0: []any{}, 1: model.RoleMember}, fit: map[int]any{0: []any{one}, 1: model.RoleMember}},
		{name: "a grant that descends", words: "argument 0", kind: "rights.grant", wrong: map[int]any{0: []any{two, one}, 1: model.RoleMember}, fit: map[int]any{0: []any{one, two}, 1: model.RoleMember}},
		{name: "a grant of no role", words: "argument 1", kind: "rights.grant", wrong: map[int]any{0: []any{one}, 1: 0}, fit: map[int]any{0: []any{one}, 1: model.RoleGuest}},
		{name: "a grant without a role", words: "argument 1", kind: "rights.grant", wrong: map[int]any{0: []any{one}}, fit: map[int]any{0: []any{one}, 1: model.RoleMember}},
		{name: "a revoke of one twice", words: "argument 0", kind: "rights.revoke", wrong: map[int]any{0: []any{one, one}}, fit: map[int]any{0: []any{one}, 1: "a key of a later version"}},
		{name: "an offer without a profile", words: "argument 2", kind: "compute.offer", wrong: map[int]any{0: false, 1: 0}, fit: map[int]any{0: false, 1: 0, 2: ""}},
		{name: "a task for half a quorum", words: "argument 2", kind: "compute.task", wrong: map[int]any{0: "sum", 1: []byte{}, 2: 0.5, 3: 1}, fit: map[int]any{0: "sum", 1: []byte{}, 2: 0, 3: 0}},
		{name: "results that descend", words: "argument 2", kind: "compute.accept", wrong: map[int]any{0: task, 1: []byte{}, 2: []any{two, one}}, fit: map[int]any{0: task, 1: []byte{}, 2: []any{}}},
	}
}

// TestShapes plays each operation of a Byzantine admin, with and without its flaw. The policy checker must fail a host
// that admits the flawed one or refuses the valid one, and nothing else.
func TestShapes(t *testing.T) {
	for i := range flaws(checktest.New(t, checkers.All, nil)) {
		for _, sound := range []bool{false, true} {
			for _, refused := range []bool{false, true} {
				s := checktest.New(t, checkers.All, func(t *truth.Truth) { t.Hosts[1].Honest = false })
				s.Channel(1)
				f, p := flaws(s)[i], s.Signers[1]
				kind, args, mutations := f.kind, f.wrong, f.bad
				if sound {
					args, mutations = f.fit, f.good
				}
				if kind == "" {
					kind, mutations = "graph.edit", append([]any{[]any{0, "note"}}, mutations...)
				}
				s.Everyone(p.Write(s.Space, "graph.edit", nil, []any{[]any{0, "note"}}, s.Heads...)) // so that there is a prev
				if !sound {
					p.Spoil = f.spoil
				}
				w := p.Write(s.Space, kind, args, mutations)
				if refused {
					s.Note(3, step.Note{Kind: step.NoteRefused, Op: w.ID, Text: step.RefuseMalformed, Data: w.Bytes})
				} else {
					s.Everyone(w)
				}
				s.Sample()
				v := s.Finish()["policy"]
				want := ""
				switch {
				case sound && refused:
					want = "policy/justified-refusal:"
				case !sound && !refused:
					want = f.words
				}
				if (v.Outcome == sim.Fail) != (want != "") || !strings.Contains(v.Why, want) {
					t.Errorf("%s, sound %t, refused %t: %v: %s\nwant %q", f.name, sound, refused, v.Outcome, v.Why, want)
				}
			}
		}
	}
}
