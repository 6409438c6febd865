package graphtask

import (
	"fmt"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// notes returns a replica with texts in several types, properties and scripts, one of them deleted.
func notes(t testing.TB) *replica {
	s := newSpace(t, op.Charter{})
	ops := s.thread(3)
	for _, text := range []string{"Hello hello HELLO", "Straße und STRASSE", "привет, hello", "…", "gone, hello"} {
		d := note(text)
		d.Add(set(op.Own(0), "title", "message "+text))
		ops = append(ops, s.sign("bob", d, ops[len(ops)-1]))
	}
	last := ops[len(ops)-1]
	return s.replica(append(ops, s.sign("bob", op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{{Code: op.Delete, Element: elementOf(last)}}}, last))...)
}

// TestIndexAnswersLikeQueries loads indexes from their outputs, and compares their searches with queries.
func TestIndexAnswersLikeQueries(t *testing.T) {
	r, found := notes(t), 0
	for _, scope := range []struct {
		input    fields
		selector string
	}{{nil, "*[*"}, {fields{"type": "Note"}, "Note[*"}, {fields{"prop": "text"}, "*[text"}, {fields{"type": "None"}, "None[*"}} {
		x, err := loadIndex(r.do(Index, r.prepare(Index, scope.input)))
		if err != nil {
			t.Fatal(err)
		}
		for _, words := range []string{"hello", "strasse", "ПРИВЕТ hello", "hello message hello", "topic1", "gone", "hall", "hello absent"} {
			want := r.run(Query, fields{"query": fmt.Sprintf("%s@%q]", scope.selector, words)}).Elements
			got := x.search(words)
			if found += len(got); !slices.EqualFunc(got, want, func(a []byte, b op.Element) bool { return op.Element(a) == b }) {
				t.Errorf("the index of %v finds %x for %q, want %v", scope.input, got, words, want)
			}
		}
	}
	if found == 0 {
		t.Error("no search found anything")
	}
}

func TestLoadRefusesMalformedIndexes(t *testing.T) {
	two := []op.Element{{1}, {2}}
	word := func(w string, gaps, counts []int) []any { return []any{w, gaps, counts} }
	for name, x := range map[string]any{
		"no index":              nil,
		"a short id":            fields{"elements": [][]byte{{1}}},
		"a position beyond":     fields{"elements": two, "words": []any{word("a", []int{1, 2}, []int{1, 1})}},
		"a repeated position":   fields{"elements": two, "words": []any{word("a", []int{1, 0}, []int{1, 1})}},
		"a missing count":       fields{"elements": two, "words": []any{word("a", []int{1, 1}, []int{1})}},
		"a count of zero":       fields{"elements": two, "words": []any{word("a", []int{1}, []int{0})}},
		"words in wrong orders": fields{"elements": two, "words": []any{word("b", []int{1}, []int{1}), word("a", []int{1}, []int{1})}},
	} {
		if _, err := loadIndex(encode(fields{"index": x})); err == nil {
			t.Errorf("%s was loaded", name)
		}
	}
}

// FuzzLoadIndex searches whatever a Byzantine worker may return as an index.
func FuzzLoadIndex(f *testing.F) {
	r := notes(f)
	f.Add(r.do(Index, r.prepare(Index, fields{"type": "Note"})), "hello")
	f.Fuzz(func(t *testing.T, output []byte, words string) {
		if x, err := loadIndex(output); err == nil && len(x.search(words)) > len(x.Elements) {
			t.Error("a search found more elements than the index has")
		}
	})
}
