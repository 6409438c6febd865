package replica

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestBareIsVerified checks that no bit of a bare operation can change, and that none is accepted in place of a whole
// one.
func TestBareIsVerified(t *testing.T) {
	store := op.NewStore(1 << 20)
	whole := newHost(1, store, 0).write().Op
	bare := whole.Bare()
	if o, err := store.OpenPart(bare); err != nil || o.ID != whole.ID || o.Mutations != nil {
		t.Fatal(o, err)
	}
	first, _ := store.OpenPart(bare)
	if _, err := store.Open(bare); err == nil {
		t.Error("it opens as a whole one")
	}
	for _, s := range []*op.Store{store, store.Beside(1 << 20)} {
		if again, err := s.OpenPart(bare); err != nil || again.Serial != first.Serial {
			t.Error("it takes another serial each time, for which every log needs a bit", err)
		}
	}
	for i := range bare {
		bare[i] ^= 1
		if _, err := store.OpenPart(bare); err == nil {
			t.Errorf("byte %d may change", i)
		}
		bare[i] ^= 1
	}
}

// TestKeeperRecovers checks that a failed commit is repeated, and that whatever follows a damaged record is fetched
// again.
func TestKeeperRecovers(t *testing.T) {
	store, part := op.NewStore(1<<20), Priority{"other"}
	holder := newHost(100, store, 1)
	for range 5 {
		holder.write()
	}
	from := Source{Space: holder.log.ID, Genesis: holder.log.Op(0).Bytes, Beacons: []step.Addr{101}, Priority: part}
	var disk []step.Record
	for life, want := range []int{5, 3} {
		w, out, lender := wired(holder), new(step.Effects), Lender{}
		s := NewShelf(ShelfConfig{Links: w, Store: store, Signer: newSigner(2), Random: rand.New(rand.NewPCG(1, 2)), Sources: []Source{from}})
		k, err := NewKeeper(s, []op.SpaceID{from.Space}, disk, out)
		if err != nil {
			t.Fatal(err)
		}
		var lent Lender
		for _, types := range []Priority{part, nil} {
			k.Lend(&lent, w.Link(1), &wire.Fetch{Genesis: holder.log.Genesis, Types: types}, 0)
		}
		if len(lent.requests) != 1 || !lent.requests[0].behind {
			t.Fatalf("life %d lends a part for the whole, or nothing, or calls what it has not compared up to date", life)
		}
		s.Advance(0, out)
		lender.Fetch(w.Link(1), w.last[1].(*wire.Fetch), holder.journal.Logs())
		lender.Advance(w, out)
		s.Supply(w.Link(1), w.last[1].(*wire.Supply), 0, out)
		k.Follow(0, new(step.Effects))
		k.Committed(&step.Committed{ID: keeperCommit, Err: step.QuotaExceeded})
		out.Reset()
		k.Follow(0, out)
		if disk = out.List[0].(*step.Commit).Put; len(disk) != want {
			t.Fatalf("life %d writes %d records", life, len(disk))
		}
		disk[2].Value = []byte("rot")
	}
}

// TestBareNeedsTwo checks that an operation that only one beacon sends bare is shown as stale and not kept, and is
// replaced when another beacon sends its body.
func TestBareNeedsTwo(t *testing.T) {
	store := op.NewStore(1 << 20)
	holder := newHost(100, store, 2)
	note, other := holder.write().Op, holder.write().Op
	from := Source{Space: holder.log.ID, Genesis: holder.log.Op(0).Bytes, Beacons: []step.Addr{101, 102}, Priority: Priority{"note"}}
	w, out := wired(holder), new(step.Effects)
	s := NewShelf(ShelfConfig{Links: w, Store: store, Signer: newSigner(2), Random: rand.New(rand.NewPCG(1, 2)), Sources: []Source{from}, Quota: 1 << 20})
	for i, c := range []struct {
		pages  [][][]byte // by beacon, in the order in which they are asked
		bodies int
		fresh  bool
	}{
		{[][][]byte{{note.Bare(), other.Bare()}}, 1, false},
		{[][][]byte{{note.Bare(), other.Bare()}, {note.Bytes, other.Bare()}}, 2, true},
	} {
		now, shown := time.Duration(i)*time.Minute, false
		if err := s.Borrow([]op.SpaceID{from.Space}, true, now, func(got []*Copy, fresh bool) {
			whole := slices.DeleteFunc(slices.Clone(got[0].Log.Entries), func(e *journal.Entry) bool { return e.Op.Body == nil })
			if shown = true; got[0].Log.Count() != 3 || len(whole) != c.bodies || fresh != c.fresh {
				t.Errorf("view %d has %d operations, %d of them whole; fresh: %t", i, got[0].Log.Count(), len(whole), fresh)
			}
		}); err != nil {
			t.Fatal(err)
		}
		for _, ops := range c.pages {
			clear(w.last)
			s.Advance(now, out)
			for conn, f := range w.last {
				s.Supply(w.Link(conn), &wire.Supply{Number: f.(*wire.Fetch).Number, Ops: ops}, now, out)
			}
		}
		if s.Advance(now+singleHolderTimeout, out); !shown {
			t.Errorf("view %d is not shown", i)
		}
	}
}
