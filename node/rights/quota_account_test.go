package rights

import (
	"encoding/binary"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestAccountEqualsOneRow checks that a paged account voids the same writes as a linear scan, that fits predicts this,
// and that pages stay few and short.
func TestAccountEqualsOneRow(t *testing.T) {
	const writes = 1000
	random := rand.New(rand.NewPCG(1, 2))
	var a account
	var row []charge
	var beyond bitset
	for i := range uint32(writes) {
		w := &op.Operation{Bytes: make([]byte, 1+random.IntN(9))}
		w.Clock = random.Uint64N(100)
		binary.BigEndian.PutUint64(w.ID[:], random.Uint64())
		e := charge{w, i, uint32(len(w.Bytes)), 1000 * (1 + random.Uint64N(4))}
		n := 0
		for n < len(row) && !row[n].follows(w) {
			n++
		}
		row = slices.Insert(row, n, e)
		var got, want []uint32
		var before uint64
		for _, x := range row {
			if before >= x.allowance && !beyond.has(x.at) {
				beyond.set(x.at)
				want = append(want, x.at)
			}
			before += uint64(len(x.op.Bytes))
		}
		fits := a.fits(w, e.allowance, 0)
		a.insert(e, func(at uint32) { got = append(got, at) })
		if !slices.Equal(got, want) || fits != (want == nil) || a.total() != before {
			t.Fatalf("write %d fits: %v, and voids %v of %d bytes; want %v of %d", i, fits, got, a.total(), want, before)
		}
	}
	if len(a)*len(a) > 4*writes || slices.ContainsFunc(a, func(p page) bool { return len(p.charges) > 2*len(a) }) {
		t.Errorf("%d pages are too many, or one is too long", len(a))
	}
}
