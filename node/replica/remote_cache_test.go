package replica

import (
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestShelfVerifies checks that a two-page space comes complete from the second holder, and no sooner, if the first
// sends a bad signature, an unauthorized operation or one without its parent.
func TestShelfVerifies(t *testing.T) {
	store := op.NewStore(8 << 20)
	holder := newHost(100, store, 2)
	for range 300 {
		holder.write()
	}
	forged := slices.Clone(holder.log.Op(1).Bytes)
	forged[len(forged)-1] ^= 1
	for name, bad := range map[string][]byte{"forged": forged, "trespassing": newHost(7, store, 0).write().Op.Bytes, "early": holder.log.Op(9).Bytes} {
		w, out, shown, pages := wired(holder), new(step.Effects), 0, 0
		from := Source{Space: holder.log.ID, Genesis: holder.log.Op(0).Bytes, Holders: []step.Addr{101, 102}}
		s := NewShelf(ShelfConfig{Links: w, Store: store, Signer: newSigner(2), Random: rand.New(rand.NewPCG(1, 2)), Sources: []Source{from}, Quota: 1000})
		if err := s.Borrow([]op.SpaceID{from.Space}, false, 0, func(c []*Copy, _ bool) { shown = c[0].Log.Count() }); err != nil {
			t.Fatal(err)
		}
		s.Advance(0, out)
		liar := slices.Collect(maps.Keys(w.last))[0]
		s.Supply(w.Link(liar), &wire.Supply{Number: w.last[liar].(*wire.Fetch).Number, Ops: [][]byte{bad}}, 0, out)
		var lender Lender
		for l := w.Link(3 - liar); pages < 2 && s.Advance(0, out); pages++ {
			lender.Fetch(l, w.last[l.Conn].(*wire.Fetch), holder.journal.Logs())
			lender.Advance(w, out)
			s.Supply(l, w.last[l.Conn].(*wire.Supply), 0, out)
		}
		if s.Advance(singleHolderTimeout-1, out); shown > 0 {
			t.Errorf("%s: one holder was believed at once", name)
		}
		if s.Advance(singleHolderTimeout, out); shown != holder.log.Count() || pages != 2 || len(s.Copies()) > 0 {
			t.Errorf("%s: %d operations were shown after %d pages, and %d copies over the quota kept", name, shown, pages, len(s.Copies()))
		}
	}
}

// TestShelfKeepsNoOrphans checks that operations that a holder sends without their parents are dropped, since no quota
// counts them.
func TestShelfKeepsNoOrphans(t *testing.T) {
	store := op.NewStore(1 << 20)
	holder := newHost(100, store, 1)
	holder.write()
	w, out, from := wired(holder), new(step.Effects), Source{Space: holder.log.ID, Genesis: holder.log.Op(0).Bytes, Holders: []step.Addr{101}}
	s := NewShelf(ShelfConfig{Links: w, Store: store, Signer: newSigner(2), Random: rand.New(rand.NewPCG(1, 2)), Sources: []Source{from}, Quota: 1000})
	if err := s.Borrow([]op.SpaceID{from.Space}, false, 0, func([]*Copy, bool) {}); err != nil {
		t.Fatal(err)
	}
	for range 20 {
		s.Advance(0, out)
		s.Supply(w.Link(1), &wire.Supply{Number: w.last[1].(*wire.Fetch).Number, Ops: [][]byte{holder.write().Op.Bytes}}, 0, out)
	}
	if s.Advance(roundTimeout, out); len(s.Copies()) > 0 {
		t.Error("20 operations are kept in a quota of 1000 bytes")
	}
}
