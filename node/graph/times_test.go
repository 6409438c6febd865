package graph

import (
	"bytes"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// givenTimes is times that a test sets. Those in next take effect with the following Update.
type givenTimes struct {
	now  map[op.ID]int64
	next []givenTime
}

type givenTime struct {
	id   op.ID
	time int64
}

func (t *givenTimes) Of(o *op.Operation) int64 { return t.now[o.ID] }

func (t *givenTimes) Update() (changed []op.ID) {
	for _, x := range t.next {
		t.now[x.id], changed = x.time, append(changed, x.id)
	}
	t.next = nil
	return changed
}

func orderedBy(times Times) *Graph {
	g := New(all)
	g.OrderBy(times)
	g.IndexWords()
	return g
}

// TestChangingTimes checks that the state and the indexes depend only on the last times, whenever these were given.
func TestChangingTimes(t *testing.T) {
	proptest.Check(t, 5000, func(t *rapid.T) {
		draw := func(n int) int { return rapid.IntRange(0, n-1).Draw(t, "n") }
		a, times, void := newAuthor(1), &givenTimes{now: map[op.ID]int64{}}, map[op.ID]bool{}
		g := orderedBy(times)
		var ops []signed
		for range 2 + draw(40) {
			s := a.random(draw, ops)
			ops, times.now[s.op.ID] = append(ops, s), int64(draw(5))
			g.Apply(s.op, s.author, false)
			switch other := ops[draw(len(ops))]; draw(6) {
			case 0:
				g.SetVoid(other.op)
				void[other.op.ID] = true
			case 1:
				g.Revive(other.op, other.author)
				void[other.op.ID] = false
			case 2:
				g.State()
				g.dump()
			}
			for range draw(4) {
				times.next = append(times.next, givenTime{ops[draw(len(ops))].op.ID, int64(draw(5))})
			}
			g.UpdateTimes()
		}
		rebuilt := orderedBy(times)
		var set []spec.Op
		for _, s := range ops {
			rebuilt.Apply(s.op, s.author, void[s.op.ID])
			x := s.spec(void[s.op.ID])
			x.Time = times.Of(s.op)
			set = append(set, x)
		}
		want, err := spec.State(set, func(string) bool { return true })
		if err != nil {
			t.Fatal(err)
		}
		if got := g.State(); !bytes.Equal(got, want) {
			t.Fatalf("state differs from the spec's:\n%s", diff(want, got))
		}
		if indexOf(g) != indexOf(rebuilt) || !slices.Equal(g.dump(), rebuilt.dump()) {
			t.Fatal("an index differs from a rebuilt one")
		}
	})
}

// TestSnapshotOfOtherTimes checks that a boot does not find the words of a value that won only under a snapshot's times.
func TestSnapshotOfOtherTimes(t *testing.T) {
	a := newAuthor(1)
	created := a.write(op.GraphEdit, op.Mutation{Code: op.CreateNode, Type: "note"})
	title := func(value string) signed {
		return a.write(op.GraphEdit, op.Mutation{Code: op.Register, Element: op.ElementOf(created.op.ID, 0), Prop: "title", Value: appendText(nil, value)})
	}
	ops := []signed{created, title("fast"), title("right")}
	times := &givenTimes{now: map[op.ID]int64{ops[1].op.ID: 9, ops[2].op.ID: 5}}
	g := orderedBy(times)
	for _, s := range ops {
		g.Apply(s.op, s.author, false)
	}
	saved, before := g.Save(nil, 0), g.dump()

	times.next = []givenTime{{ops[1].op.ID, 3}}
	g.UpdateTimes()
	booted := orderedBy(times)
	err := load(booted, saved, ops)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := booted.dump(), g.dump(); !slices.Equal(got, want) || slices.Equal(want, before) {
		t.Errorf("the loaded index is %q, want %q, which was %q", got, want, before)
	}
}
