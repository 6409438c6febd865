package kit

import (
	"bytes"
	"crypto/ed25519"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// graphHost is a host that has only a graph, to which one chain of operations is applied.
type graphHost struct {
	module.Host
	graph  *graph.Graph
	store  *op.Store
	ops    []*op.Operation
	shared any
}

func (h *graphHost) Shared() *any                    { return &h.shared }
func (h *graphHost) Identity() op.Key                { return op.Key{1} }
func (h *graphHost) Schema() uint64                  { return uint64(feature.Trash.Release()) }
func (h *graphHost) Role(*journal.Log) op.Role       { return op.Member }
func (h *graphHost) Graph(*journal.Log) *graph.Graph { return h.graph }

// apply signs and applies a draft, and returns the element that its first mutation may create.
func (h *graphHost) apply(t *testing.T, d *Draft) op.Element {
	key, n := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), uint64(len(h.ops)+1)
	header := op.Header{Format: 1, Space: op.SpaceID{1}, Device: op.KeyOf(key), Incarnation: 1, Seq: n, Clock: n, Schema: d.Schema()}
	if n == 1 {
		header.Identity, header.Certificate, header.Deps = header.Device, op.Certify(key, header.Device), []op.ID{{1}}
	} else {
		header.Prev = h.ops[n-2].ID
	}
	o, err := h.store.Open(op.Sign(header, d.Body(), key))
	if err != nil {
		t.Fatal(err)
	}
	h.ops = append(h.ops, o)
	h.graph.Apply(o, header.Device, false)
	return op.ElementOf(o.ID, 0)
}

// TestMemosEqualFreshResults compares nested memos with fresh results while random operations are applied, invalidated and
// revived, one or several between two reads.
func TestMemosEqualFreshResults(t *testing.T) {
	computed, shown := 0, 0
	render := func(s *Space) cbor.RawMessage {
		return s.Card("all", op.Element{}, func() Object {
			var goals []cbor.RawMessage
			for _, goal := range s.All("Goal") {
				if s.cache == nil {
					shown++
				}
				goals = append(goals, s.Card("goal", goal, func() Object {
					if s.cache != nil {
						computed++
					}
					var parts []cbor.RawMessage
					for _, e := range s.Sources(goal, "part_of") {
						parts = append(parts, s.Summary(e))
					}
					return Object{"title": s.Text(goal, "title"), "parts": parts, "in": s.Targets(goal, "part_of", "Goal"), "links": s.Links(goal)}
				}))
			}
			return Object{"goals": goals, "tasks": s.All("Task")}
		})
	}
	for seed := range uint64(12) {
		r, log := rand.New(rand.NewPCG(seed, 0)), &journal.Log{}
		h := &graphHost{graph: graph.New(func(*op.Operation) bool { return true }), store: op.NewStore(1 << 20)}
		in := newInstance(h, "test")
		var vertices, elements []op.Element
		var void []*op.Operation
		pick := func(from []op.Element) op.Element { return from[r.IntN(len(from))] }
		for i := range 100 {
			d := Read(h, log).NewDraft("add_link")
			switch choice := r.IntN(12); {
			case choice < 2 || len(vertices) < 3:
				d.Create([]string{"Goal", "Task"}[r.IntN(2)])
				vertices = append(vertices, h.apply(t, d))
				elements = append(elements, vertices[len(vertices)-1])
			case choice < 4:
				d.Relate(pick(vertices), "part_of", pick(vertices))
				elements = append(elements, h.apply(t, d))
			case choice < 6:
				d.Set(pick(vertices), "title", string(rune('a'+i%26)))
				h.apply(t, d)
			case choice == 6:
				d.Link(pick(vertices), pick(vertices), "see")
				elements = append(elements, h.apply(t, d))
			case choice == 7:
				d.Delete(pick(elements))
				h.apply(t, d)
			case choice < 10 || len(void) == 0:
				if o := h.ops[r.IntN(len(h.ops))]; !slices.Contains(void, o) {
					void = append(void, o)
					h.graph.SetVoid(o)
				}
			default:
				h.graph.Revive(void[0], void[0].Device)
				void = void[1:]
			}
			if r.IntN(3) == 0 {
				continue
			}
			if got, want := render(in.cachedSpace(log)), render(Read(h, log)); !bytes.Equal(got, want) {
				t.Fatalf("seed %d, step %d: the memoized view is\n%x, want\n%x", seed, i, got, want)
			}
		}
	}
	if computed == 0 || computed > shown/2 {
		t.Errorf("%d of %d cards were computed again, want some and at most half", computed, shown)
	}
}

func TestMemoWakesOnlyForWhatItRead(t *testing.T) {
	log := &journal.Log{}
	h := &graphHost{graph: graph.New(func(*op.Operation) bool { return true }), store: op.NewStore(1 << 20)}
	write := func(fill func(*Draft)) op.Element {
		d := Read(h, log).NewDraft("add_link")
		fill(d)
		return h.apply(t, d)
	}
	goal, task := write(func(d *Draft) { d.Create("Goal") }), write(func(d *Draft) { d.Create("Task") })
	in := newInstance(h, "test")
	woken := func() (names []string) {
		s := in.cachedSpace(log)
		for name, read := range map[string]func(){
			"title": func() { s.Text(goal, "title") }, "parts": func() { s.Sources(goal, PartOf) }, "goals": func() { s.All("Goal") },
		} {
			Memo(s, name, goal, func() bool {
				read()
				names = append(names, name)
				return true
			})
		}
		return slices.Sorted(slices.Values(names))
	}
	woken()
	for i, c := range []struct {
		fill func(*Draft)
		want []string
	}{
		{func(d *Draft) { d.Set(goal, "title", "a") }, []string{"title"}},
		{func(d *Draft) { d.Set(goal, "title", "a") }, nil},
		{func(d *Draft) { d.Set(goal, "priority", 1) }, nil},
		{func(d *Draft) { d.Relate(task, PartOf, goal) }, []string{"parts"}},
		{func(d *Draft) { d.Relate(task, "other", goal) }, nil},
		{func(d *Draft) { d.Set(task, "title", "b") }, nil},
		{func(d *Draft) { d.Delete(task) }, []string{"parts"}},
		{func(d *Draft) { d.Create("Goal") }, []string{"goals"}},
		{func(d *Draft) { // the goal's relations lead to the new vertex before that is reported itself
			d.Set(goal, "priority", 2)
			d.Relate(d.Create("Goal"), PartOf, goal)
		}, []string{"goals", "parts"}},
	} {
		write(c.fill)
		got := woken()
		if !slices.Equal(got, c.want) {
			t.Errorf("write %d woke %v, want %v", i, got, c.want)
		}
	}
}
