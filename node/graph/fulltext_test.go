package graph

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestWordsOf checks the tokenization and normalization of node releases 1 to 5.
func TestWordsOf(t *testing.T) {
	for text, want := range map[string]string{
		"":                              "",
		"... — 👍 !":                     "",
		"The Graph's 3.14, e.g. 12,000": "the graph's 3.14 e.g 12,000",
		"STRASSE Straße straße":         "strasse strasse strasse",
		"ﬁne ｗｉｄｅ ℌ ①":                  "fine wide h 1",
		"Cafe\u0301 CAFÉ":               "café café",
		"世界 カタカナ":                       "世 界 カタカナ",
		"ΌΣΟΣ όσος":                     "όσοσ όσοσ",
		"e-mail under_score":            "e mail under_score",
		"ᏣᎳᎩ ꮳꮃꭹ":                       "ꮳꮃꭹ ꮳꮃꭹ",
		string([]byte{0xff, 'a', 0xfe}): "a",
	} {
		if got := strings.Join(slices.Collect(CaselessWords(text)), " "); got != want {
			t.Errorf("%q: words %q, want %q", text, got, want)
		}
	}
}

// dump formats a full-text index: each word, with its counts and locations.
func (g *Graph) dump() []string {
	g.fullText.refresh(g)
	var all []string
	for _, w := range slices.Sorted(maps.Keys(g.fullText.words)) {
		var places []string
		for _, e := range g.fullText.words[w].elements {
			for _, m := range countsOf(g.fullText.byElement[e], w) {
				places = append(places, fmt.Sprintf("%v %s ×%d", *g.id(e), g.names[m.prop], m.n))
			}
		}
		all = append(all, w+": "+strings.Join(slices.Sorted(slices.Values(places)), ", "))
	}
	return all
}

// TestWordsEqualRebuilt maintains a full-text index through edits of all types, deletions, removals and invalidations.
// It must always equal a rebuilt index, and queries must agree with a graph that has none.
func TestWordsEqualRebuilt(t *testing.T) {
	found := 0
	proptest.Check(t, 4500, func(t *rapid.T) {
		draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "n") }
		phrase := func() string {
			words := []string{"graph", "Graph", "the", "the", "day", "Über", "über"}
			var all []string
			for range 1 + draw(3) {
				all = append(all, words[draw(len(words))])
			}
			return strings.Join(all, " ")
		}
		a := newAuthor(1)
		kept := a.graph
		if draw(2) == 0 {
			kept.IndexWords()
		}
		var ops []signed
		void := map[op.ID]bool{}
		for range 2 + draw(30) {
			if n := len(a.met); n > 0 && draw(2) == 0 {
				e := a.met[draw(min(n, 3))]
				m := op.Mutation{Code: []op.Code{op.Register, op.SetAdd, op.Metadata}[draw(3)], Element: e, Prop: prop(draw), Value: appendText(nil, phrase())}
				if draw(3) == 0 {
					m = op.Mutation{Code: op.Text, Element: e, Prop: prop(draw), Edits: []op.TextEdit{{Insert: true, Left: op.Anchor{Nil: true}, Right: op.Anchor{Nil: true}, Text: phrase() + " "}}}
					m.Edits[0].N = uint32(len([]rune(m.Edits[0].Text)))
				}
				ops = append(ops, a.write(op.GraphEdit, m))
			} else {
				ops = append(ops, a.random(draw, ops))
			}
			if draw(5) == 0 {
				kept = reloaded(t, kept, ops)
				a.graph, a.met = kept, slices.DeleteFunc(a.met, func(e op.Element) bool { _, ok := kept.find(&e); return !ok })
			}
			if draw(5) == 0 {
				s := ops[draw(len(ops))]
				void[s.op.ID] = true
				kept.SetVoid(s.op)
			} else if s := ops[draw(len(ops))]; draw(2) == 0 {
				void[s.op.ID] = false
				kept.Revive(s.op, s.author)
			}
			if draw(4) > 0 {
				continue
			}
			if kept.fullText == nil {
				kept.IndexWords()
			}
			plain := New(all)
			for _, s := range ops {
				plain.Apply(s.op, s.author, void[s.op.ID])
			}
			for range 3 {
				where := []string{"*", "body", "name"}[draw(3)]
				text := fmt.Sprintf(`%s[%s@"%s"]`, []string{"*", "doc"}[draw(2)], where, phrase())
				if draw(3) == 0 {
					text = `* <->*:2 ` + text
				}
				q, err := ParseQuery(text)
				if err != nil {
					t.Fatal(err)
				}
				got, want := kept.Ask(q).Elements, plain.Ask(q).Elements
				if found += len(got); !slices.Equal(got, want) {
					t.Fatalf("%s: %v by the index, %v without", text, got, want)
				}
			}
			plain.IndexWords()
			if d := gocmp.Diff(plain.dump(), kept.dump()); d != "" {
				t.Fatalf("the index differs from the one made anew: %s", d)
			}
		}
	})
	if found == 0 {
		t.Error("no query found anything")
	}
}

// BenchmarkWords queries a day of a space, in which one message changes between queries.
func BenchmarkWords(b *testing.B) {
	q, err := ParseQuery(`message[text@"number 77"]`)
	if err != nil {
		b.Fatal(err)
	}
	for _, index := range []bool{false, true} {
		b.Run(fmt.Sprint("index=", index), func(b *testing.B) {
			g := New(all)
			for _, s := range chat(10_000) {
				g.Apply(s.op, s.author, false)
			}
			if index {
				g.IndexWords()
			}
			if len(g.Ask(q).Elements) != 1 {
				b.Fatal("the message is not found")
			}
			messages := g.byType[g.symbols["message"]]
			for b.Loop() {
				g.touch(messages[len(messages)/2])
				g.Ask(q)
			}
		})
	}
}
