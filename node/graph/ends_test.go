package graph

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

type endsKey struct {
	element  op.Element
	relation string
	outgoing bool
}

// endsReader keeps a list of relations and their far ends, as a caller of Ends does.
type endsReader struct {
	mark  EndsMark
	pairs [][2]op.Element
}

// read returns how many relations Ends has yielded.
func (r *endsReader) read(g *Graph, k endsKey) (yielded int) {
	ends, appended := g.Ends(k.element, k.relation, k.outgoing, &r.mark)
	if !appended {
		r.pairs = nil
	}
	for far, relation := range ends {
		r.pairs = append(r.pairs, [2]op.Element{*far, *relation})
		yielded++
	}
	return yielded
}

type followedEnds map[endsKey]*endsReader

// check compares the lists that were kept with marks, at both ends of every relation, with lists that are read afresh.
func (f followedEnds) check(t *rapid.T, g *Graph, ops []signed) {
	for _, s := range ops {
		for _, m := range s.op.Mutations {
			if m.Code != op.CreateRelation {
				continue
			}
			for _, k := range []endsKey{{m.From, m.Type, true}, {m.To, m.Type, false}} {
				if f[k] == nil {
					f[k] = &endsReader{}
				}
				var fresh endsReader
				fresh.read(g, k)
				f[k].read(g, k)
				if !slices.Equal(f[k].pairs, fresh.pairs) {
					t.Fatalf("the relations %v are %x with a mark, and %x without", k, f[k].pairs, fresh.pairs)
				}
			}
		}
	}
}

func TestEndsYieldsOnlyWhatIsNew(t *testing.T) {
	a := newAuthor(1)
	create := func(m op.Mutation) op.Element { return op.ElementOf(a.write(op.GraphEdit, m).op.ID, 0) }
	channel := create(op.Mutation{Code: op.CreateNode, Type: "channel"})
	relate := func(relation string) op.Element {
		from := create(op.Mutation{Code: op.CreateNode, Type: "message"})
		return create(op.Mutation{Code: op.CreateRelation, Type: relation, From: from, To: channel})
	}
	first := relate("in")
	for range 99 {
		relate("in")
	}
	var r endsReader
	for _, step := range []struct {
		name          string
		do            func()
		yielded, kept int
	}{
		{"the first reading", func() {}, 100, 100},
		{"no change", func() {}, 0, 100},
		{"one more", func() { relate("in") }, 1, 101},
		{"one of another type", func() { relate("about") }, 0, 101},
		{"one less and one more", func() {
			a.write(op.GraphEdit, op.Mutation{Code: op.Delete, Element: first})
			relate("in")
		}, 101, 101},
	} {
		step.do()
		yielded := r.read(a.graph, endsKey{channel, "in", false})
		if yielded != step.yielded || len(r.pairs) != step.kept {
			t.Errorf("%s: read %d relations and has %d, want %d and %d", step.name, yielded, len(r.pairs), step.yielded, step.kept)
		}
	}
}
