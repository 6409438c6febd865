package journal

import (
	"errors"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func (h *host) author(version []op.ID) (*op.Operation, error) {
	id, err := h.j.AuthorAt(version, h.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &h.out)
	h.effects()
	h.idle()
	if err != nil {
		return nil, err
	}
	e, ok := h.l.Get(id)
	if !ok {
		h.t.Fatal("not admitted")
	}
	return e.Op, nil
}

// TestManyHeads checks that an operation has at most 64 deps: the newest heads, and one that descends from what it
// refers to. Later operations take the remaining heads.
func TestManyHeads(t *testing.T) {
	store := op.NewStore(1 << 22)
	h := newHost(t, store, 1000)
	genesis := h.l.Entries[0].Op
	early := newWriter(store, 1000)
	named := early.next(op.SendMessage, genesis)
	h.receive(1, named)
	h.receive(1, early.next(op.SendMessage, genesis))
	for i := range uint64(149) {
		h.receive(1, newWriter(store, i+1).next(op.SendMessage, genesis))
	}
	var heads []op.ID // oldest first; the descendant of the referenced operation is last
	for _, e := range h.l.Entries[2:] {
		heads = append(heads, e.Op.ID)
	}
	slices.Reverse(heads)
	for i, want := range [][]op.ID{append(slices.Clone(heads[:63]), heads[149]), heads[63:127], heads[127:149], nil} {
		d := &op.Draft{Kind: op.SendMessage}
		if i == 0 {
			d.Mutations = []op.Mutation{{Code: op.Delete, Element: op.ElementOf(named.ID, 0)}}
		}
		id, err := h.j.Author(h.l.ID, d, 1, 0, &h.out)
		if err != nil {
			t.Fatal(err)
		}
		h.effects()
		h.idle()
		e, _ := h.l.Get(id)
		if want = slices.Clone(want); !slices.Equal(e.Op.Deps, sorted(want)) {
			t.Fatalf("operation %d does not name the %d heads that it should, but %d", i, len(want), len(e.Op.Deps))
		}
	}
}

func sorted(ids []op.ID) []op.ID {
	slices.SortFunc(ids, op.ID.Compare)
	return ids
}

func TestAuthorAt(t *testing.T) {
	store := op.NewStore(1 << 20)
	h := newHost(t, store, 100)
	genesis := h.l.Entries[0].Op
	a := newWriter(store, 1).next(op.SendMessage, genesis)
	b := newWriter(store, 2).next(op.SendMessage, genesis)
	h.receive(1, a)
	if _, err := h.author([]op.ID{b.ID}); !errors.Is(err, ErrVersion) {
		t.Fatal("a version that is not there:", err)
	}
	if _, err := h.author([]op.ID{}); !errors.Is(err, ErrVersion) {
		t.Fatal("a version of nothing:", err)
	}
	h.receive(1, b)
	o, err := h.author([]op.ID{a.ID, a.ID})
	if err != nil || !slices.Equal(o.Deps, []op.ID{a.ID}) || o.Clock != 3 {
		t.Fatalf("%+v, %v", o, err)
	}
	if len(h.l.Heads()) != 2 {
		t.Fatal("b is a head still")
	}
	p, err := h.author([]op.ID{o.ID})
	if err != nil || len(p.Deps) != 0 || p.Prev != o.ID {
		t.Fatalf("%+v, %v", p, err)
	}
	var many []op.ID
	for i := range uint64(op.MaxDeps + 1) {
		o := newWriter(store, 10+i).next(op.SendMessage, genesis)
		h.receive(1, o)
		many = append(many, o.ID)
	}
	if _, err := h.author(many); !errors.Is(err, ErrVersion) {
		t.Errorf("a version of %d operations: %v", len(many), err)
	}
	if o, err := h.author(many[1:]); err != nil || len(o.Deps) != op.MaxDeps {
		t.Errorf("a version of %d operations: %v", op.MaxDeps, err)
	}
}

// TestFailedChain checks that a failed operation's successors in its chain fail too, and that none stays pending.
func TestFailedChain(t *testing.T) {
	h := newHost(t, op.NewStore(1<<20), 100)
	for request := range uint64(2) {
		if _, err := h.j.Author(h.l.ID, &op.Draft{Kind: op.SendMessage}, request+1, 0, &h.out); err != nil {
			t.Fatal(err)
		}
	}
	h.effects()
	if _, failed, _ := h.answer(step.DiskFailed); !slices.Equal(failed, []uint64{1, 2}) || len(h.l.local.pending) > 0 {
		t.Errorf("requests %v failed, and %d operations are pending", failed, len(h.l.local.pending))
	}
	if _, failed, _ := h.answer(step.Aborted); len(failed) > 0 {
		t.Errorf("requests %v failed twice", failed)
	}
}

// TestAnotherPerson checks that a new chain begins when another user signs in on the device.
func TestAnotherPerson(t *testing.T) {
	h := newHost(t, op.NewStore(1<<20), 100)
	first, err := h.author(nil)
	if err != nil {
		t.Fatal(err)
	}
	h.who.identity = testKey(12345)
	second, err := h.author(nil)
	if err != nil || second.Seq != 1 || second.Incarnation == first.Incarnation || second.Identity == first.Identity {
		t.Fatalf("%+v, %v", second, err)
	}
	h.who.identity = nil
	if _, err := h.j.Author(h.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &h.out); !errors.Is(err, ErrNobody) {
		t.Fatal(err)
	}
	if _, err := h.j.Author(op.SpaceID{}, &op.Draft{Kind: op.SendMessage}, 1, 0, &h.out); !errors.Is(err, ErrSpace) {
		t.Fatal(err)
	}
}

// pastJudge records the rights operations in the past of each operation that it authorizes, on every call.
type pastJudge map[op.ID][][]op.ID

func (j pastJudge) Judge(l *Log, e *Entry) string {
	j[e.Op.ID] = append(j[e.Op.ID], pastOf(l, e))
	return ""
}

// TestRehearsal checks that the precheck and the admission of a local operation see the same rights operations,
// including those reached only through pending operations of its chain, whatever has arrived since.
func TestRehearsal(t *testing.T) {
	store := op.NewStore(1 << 20)
	h := newHost(t, store, 100)
	judge := pastJudge{}
	h.j.authorizer = judge
	genesis := h.l.Entries[0].Op
	var own []op.ID
	author := func() {
		id, err := h.j.Author(h.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &h.out)
		if err != nil {
			t.Fatal(err)
		}
		h.effects()
		own = append(own, id)
	}
	h.receive(1, newWriter(store, 1).next(op.RightsRevoke, genesis))
	author()
	author() // all its parents are pending
	h.receive(1, newWriter(store, 2).next(op.SendMessage, genesis))
	author()
	h.idle()
	for i, id := range own {
		e, ok := h.l.Get(id)
		if !ok || len(judge[id]) != 2 || !slices.Equal(judge[id][0], pastOf(h.l, e)) || !slices.Equal(judge[id][1], pastOf(h.l, e)) {
			t.Errorf("operation %d was judged by the rights operations of %v, and has %v", i, judge[id], pastOf(h.l, e))
		}
	}
}

// TestRefusedBeforeSigned checks that an operation which the node would refuse is not issued and leaves the chain
// intact.
func TestRefusedBeforeSigned(t *testing.T) {
	h := newHost(t, op.NewStore(1<<20), 100)
	for kind, reason := range map[string]string{"forbidden": step.RefuseRights, op.RightsGrant: step.RefuseBody} {
		var refusal *op.Refusal
		if _, err := h.j.Author(h.l.ID, &op.Draft{Kind: kind}, 1, 0, &h.out); !errors.As(err, &refusal) || refusal.Reason != reason {
			t.Fatal(kind, err)
		}
	}
	if h.effects(); len(h.asked) > 0 {
		t.Fatal("committed")
	}
	if o, err := h.author(nil); err != nil || o.Seq != 1 {
		t.Fatal(o, err)
	}
}

// The launcher shares the disk, and the node never sees the results of its commits.
func TestWriteAbortedByAnUnseenCommitIsRetried(t *testing.T) {
	h := newHost(t, op.NewStore(1<<20), 100)
	if _, err := h.j.Author(h.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &h.out); err != nil {
		t.Fatal(err)
	}
	h.effects()
	if _, failed, _ := h.answer(step.Aborted); len(failed) > 0 {
		t.Fatalf("requests %v failed", failed)
	}
	h.effects()
	if saved, _, _ := h.answer(0); len(saved) != 1 {
		t.Errorf("the retry saved %d operations, want 1", len(saved))
	}
}
