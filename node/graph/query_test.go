package graph

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"pgregory.net/rapid"
)

// TestQueries runs example queries on two channels with four messages, one of which is a reply.
func TestQueries(t *testing.T) {
	a := newAuthor(1)
	text := func(s string) cbor.RawMessage { return appendText(nil, s) }
	made := func(mutations ...op.Mutation) op.Element {
		return op.ElementOf(a.write(op.StructureEdit, mutations...).op.ID, 0)
	}
	channel := func(name string) op.Element {
		return made(op.Mutation{Code: op.CreateNode, Type: "Channel"}, op.Mutation{Code: op.Register, Element: op.Own(0), Prop: "name", Value: text(name)})
	}
	message := func(in op.Element, words string, votes int64) op.Element {
		return made(op.Mutation{Code: op.CreateNode, Type: "Message"}, op.Mutation{Code: op.Register, Element: op.Own(0), Prop: "text", Value: text(words)},
			op.Mutation{Code: op.CreateRelation, Type: "in_channel", From: op.Own(0), To: in}, op.Mutation{Code: op.CounterAdd, Element: op.Own(0), Prop: "votes", Delta: votes})
	}
	hall, yard := channel("hall"), channel("the yard")
	one, two := message(hall, "Graphs, all of them", 3), message(hall, "a tree", -2)
	three, four := message(yard, "another graph", 4), message(yard, "gone", 9)
	made(op.Mutation{Code: op.CreateRelation, Type: "answers", From: two, To: one})
	made(op.Mutation{Code: op.CreateRelation, Type: "answers", From: three, To: two})
	made(op.Mutation{Code: op.SetAdd, Element: one, Prop: "tags", Value: text("red")}, op.Mutation{Code: op.SetAdd, Element: one, Prop: "tags", Value: cbor.RawMessage{0x82, 1, 2}},
		op.Mutation{Code: op.MapPut, Element: two, Prop: "cells", Key: "a1", Value: cbor.RawMessage{0xf5}}, op.Mutation{Code: op.Assign, Element: two, Prop: "due", Value: cbor.RawMessage{0xf6}},
		op.Mutation{Code: op.ListInsert, Element: two, Prop: "steps", Value: text("first"), Edits: []op.TextEdit{{Insert: true, Left: op.Anchor{Nil: true}, Right: op.Anchor{Nil: true}, N: 1}}})
	made(op.Mutation{Code: op.Delete, Element: four})
	made(op.Mutation{Code: op.Register, Element: one, Prop: "big", Value: crdt.AppendHead(nil, crdt.MajorUint, 1<<53+1)})
	indexed := New(all)
	indexed.IndexWords()
	for _, o := range a.graph.log.(*ownLog).ops {
		indexed.Apply(o, a.identity, false)
	}
	for q, want := range map[string]any{
		"Message":                                       []op.Element{one, two, three},
		"Message[text~\"GRAPH\"]":                       []op.Element{one, three},
		"Message[votes > 3]":                            []op.Element{three},
		"Message[votes>=3,text~\"all\"]":                []op.Element{one},
		"Message[votes<0]":                              []op.Element{two},
		"*[big=9007199254740993]":                       []op.Element{one},
		"*[big>9007199254740992]":                       []op.Element{one},
		"*[big<=9007199254740992]":                      []op.Element{},
		"*[big>9e15, big != 1]":                         []op.Element{one},
		"Message[votes != 3]":                           []op.Element{two, three},
		"Message[votes <= -2]":                          []op.Element{two},
		`Message[text>"a"]`:                             []op.Element{two, three},
		`Message[tags]`:                                 []op.Element{one},
		`*[tags="red"]`:                                 []op.Element{one},
		`*[tags=[1,2]]`:                                 []op.Element{one},
		`*[cells=true, due=null]`:                       []op.Element{two},
		`*[steps="first"]`:                              []op.Element{two},
		`Channel[name="the yard"] <-in_channel Message`: []op.Element{three},
		`Channel<-in_channel *<- * Message`:             []op.Element{two, three},
		`Message[votes=4] -> answers:2 *`:               []op.Element{one, two},
		`Message[votes=4] ->answers Message ->"in_channel" Channel`: []op.Element{hall},
		`Message ->*"Channel"`: []op.Element{hall, yard},
		`Message | count`:      3.0,
		`Message|sum votes`:    5.0,
		`Message | mean votes`: 5.0 / 3,
		`Message | min votes`:  -2.0,
		`Message | max votes`:  4.0,
		`Nothing | sum votes`:  0.0,
		`Message | first 2`:    []op.Element{one, two},
		`Message | first 9`:    []op.Element{one, two, three},

		`*[text@"graphs OF"]`:                  []op.Element{one},
		`*[text@"graph"]`:                      []op.Element{three},
		`Message[*@"red all"]`:                 []op.Element{one},
		`Message[text@"red"]`:                  []op.Element{},
		`*[*@"a"]`:                             []op.Element{two},
		`*[*@"another the"]`:                   []op.Element{},
		`*[*="red"]`:                           []op.Element{one},
		`Channel[name@"yard"] <-* *`:           []op.Element{three},
		`Message[votes=-2] <->answers Message`: []op.Element{one, three},
		`Message[votes=-2] <->*:2 *[votes]`:    []op.Element{one, two, three},
		"#" + hex.EncodeToString(two[:]):       []op.Element{two},
		fmt.Sprintf("#%x ->answers *", two[:]): []op.Element{one},
		fmt.Sprintf("#%x[votes>0]", two[:32]):  []op.Element{},
		fmt.Sprintf("#%x", four[:]):            []op.Element{},
		`Nothing`:                              []op.Element{},
		`Message[nothing=1]`:                   []op.Element{},
	} {
		parsed, err := ParseQuery(q)
		if err != nil {
			t.Errorf("%s: %v", q, err)
			continue
		}
		r := a.graph.Ask(parsed)
		if n, total := want.(float64); total != r.IsTotal || total && r.Total != n || !total && !slices.Equal(r.Elements, want.([]op.Element)) {
			t.Errorf("%s: %+v, want %v", q, r, want)
		}
		if x := indexed.Ask(parsed); !slices.Equal(x.Elements, r.Elements) || x.Total != r.Total {
			t.Errorf("%s: %+v with a full-text index", q, x)
		}
	}
	if q, err := ParseQuery("Nothing | mean votes"); err != nil || !math.IsNaN(a.graph.Ask(q).Total) {
		t.Errorf("the mean of nothing is a number, or %v", err)
	}
	for q, want := range map[string]string{
		"":                     `at "": want a name`,
		"Message[":             `at "": want a name`,
		"Message[text=]":       `at "]": want a JSON value`,
		"Message[text~7]":      `want a text after ~`,
		"Message[text=1":       `want , or ]`,
		"Message -> ":          `want a name`,
		"Message ->x:0 *":      `want a number of relations from 1 to 1000`,
		"Message ->x:9999 *":   `want a number of relations`,
		"Message | most":       `want count, sum, mean, min, max or first`,
		"Message | first":      `want how many`,
		"Message | mean":       `want a name`,
		`Message[text@"-"]`:    `want a text with words after @`,
		"Message[text@7]":      `want a text with words after @`,
		"#":                    `at "": want 2 to 66 hexadecimal digits`,
		"#abc":                 `at "abc": want 2 to 66`,
		"Message <-> ":         `want a name`,
		"Message | count more": `at "more": want ->, <-, <->, | or the end`,
		`Message | sum ""`:     `want a name`,
		`Message[""=1]`:        `at "=1]": want a name`,
	} {
		if _, err := ParseQuery(q); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", q, err, want)
		}
	}
}

// TestQueriesByState checks results against a naive evaluation of the canonical state, which uses no index and scans
// all relations at each step.
func TestQueriesByState(t *testing.T) {
	proptest.Check(t, 11_000, func(t *rapid.T) {
		draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "n") }
		a := newAuthor(1)
		for range 4 + draw(30) {
			a.random(draw, nil)
		}
		var state []struct {
			_        struct{} `cbor:",toarray"`
			ID       []byte
			Type     string
			From, To []byte
			Deleted  bool
			Props    map[string]map[string]cbor.RawMessage
			Meta     map[string]cbor.RawMessage
		}
		if err := cbor.Unmarshal(a.graph.State(), &state); err != nil {
			t.Fatal(err)
		}
		live := map[string]string{} // type by element
		for _, e := range state {
			if !e.Deleted {
				live[string(e.ID)] = e.Type
			}
		}
		kinds := []string{"*", "doc", "note", "in"}
		from, to, most, back := kinds[draw(4)], kinds[draw(4)], 1+draw(3), draw(2) == 0
		both := draw(3) == 0
		arrow := "->"
		if both {
			arrow = "<->"
		} else if back {
			arrow = "<-"
		}
		q, err := ParseQuery(fmt.Sprintf("%s %s in:%d %s", from, arrow, most, to))
		if err != nil {
			t.Fatal(err)
		}
		near, want := map[string]bool{}, map[string]bool{}
		for id, kind := range live {
			near[id] = from == "*" || kind == from
		}
		for range most {
			next := map[string]bool{}
			for _, r := range state {
				ways := [][2]string{{string(r.From), string(r.To)}, {string(r.To), string(r.From)}}
				if !both && back {
					ways = ways[1:]
				} else if !both {
					ways = ways[:1]
				}
				for _, ends := range ways {
					if r.Type == "in" && !r.Deleted && near[ends[0]] {
						next[ends[1]] = true
						if kind, lives := live[ends[1]]; lives && (to == "*" || kind == to) {
							want[ends[1]] = true
						}
					}
				}
			}
			near = next
		}
		got := a.graph.Ask(q).Elements
		for _, e := range got {
			if !want[string(e[:])] {
				t.Fatalf("%v is found, and should not be", e)
			}
		}
		if len(got) != len(want) {
			t.Fatalf("%d are found of %d", len(got), len(want))
		}
		if !slices.IsSortedFunc(got, func(x, y op.Element) int {
			v, _ := a.graph.Get(x)
			w, _ := a.graph.Get(y)
			return bytes.Compare(crdt.AppendHead(nil, crdt.MajorBytes, v.Created.Clock), crdt.AppendHead(nil, crdt.MajorBytes, w.Created.Clock))
		}) {
			t.Fatal("they are not in order of creation")
		}
	})
}

func FuzzQuery(f *testing.F) {
	f.Add(`Channel[name="the yard"] <-in_channel:2 Message[votes>1.5,"a b"] | sum votes`)
	f.Add(`#00ff[*@"the yard"] <->*:2 * | first 3`)
	g := New(all)
	for _, s := range chat(20) {
		g.Apply(s.op, s.author, false)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if q, err := ParseQuery(text); err == nil {
			g.Ask(q)
		}
	})
}
