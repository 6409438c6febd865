package replica

import (
	"math/rand/v2"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestBareIsVerified: no bit of a bare operation can change, and none is taken where a whole one is due.
func TestBareIsVerified(t *testing.T) {
	store := op.NewStore(1 << 20)
	whole := newHost(1, store, 0).write().Op
	bare := whole.Bare()
	if o, err := store.OpenPart(bare); err != nil || o.ID != whole.ID || o.Mutations != nil {
		t.Fatal(o, err)
	}
	if _, err := store.Open(bare); err == nil {
		t.Error("it opens as a whole one")
	}
	for i := range bare {
		bare[i] ^= 1
		if _, err := store.OpenPart(bare); err == nil {
			t.Errorf("byte %d may change", i)
		}
		bare[i] ^= 1
	}
}

// TestKeeperRecovers: what the disk refused is written again, and what follows a damaged record is fetched again.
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
		if err != nil || len(k.Logs(part)) != life || k.Logs(nil) != nil {
			t.Fatalf("life %d lends an empty copy, or a part for the whole, or nothing: %v", life, err)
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
