package setdiff

import (
	"encoding/binary"
	"math/rand/v2"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

type list []*op.Operation

func (l list) Op(i uint32) *op.Operation { return l[i] }
func (l list) n() uint32                 { return uint32(len(l)) }

func (l list) cells(s *Sketch, from, to int) []wire.Cell {
	cells, _ := s.Cells(l, l.n(), from, to)
	return cells
}

// sets generates two sets with the given numbers of operations in both, only in ours and only in theirs. It also
// returns the indexes of those only in ours.
func sets(seed uint64, both, here, there int) (ours, theirs list, want []uint32) {
	r := rand.New(rand.NewPCG(seed, 1))
	for _, k := range r.Perm(both + here + there) {
		o := &op.Operation{}
		o.Clock = r.Uint64N(200)
		binary.BigEndian.PutUint64(o.ID[r.IntN(25):], r.Uint64())
		if k < here {
			want = append(want, ours.n())
		} else {
			theirs = append(theirs, o)
		}
		if k < here+both {
			ours = append(ours, o)
		}
	}
	return ours, theirs, want
}

func drawSets(t *rapid.T) (ours, theirs list, want []uint32) {
	size := rapid.IntRange(0, 1200)
	return sets(rapid.Uint64().Draw(t, "seed"), size.Draw(t, "both"), size.Draw(t, "here"), size.Draw(t, "there"))
}

// decode gives a decoder the cells that it asks for.
func decode(ours, theirs list, salt uint64) (d *Decoder, rounds int) {
	d = &Decoder{Gap: int64(len(ours) - len(theirs))}
	a, b := Sketch{Salt: salt}, Sketch{Salt: salt}
	for done := false; !done && d.Need() <= wire.MaxCells; rounds++ {
		from, to := d.Len(), int(d.Need())
		done = d.Add(ours.cells(&a, from, to), theirs.cells(&b, from, to))
	}
	return d, rounds
}

func TestSketchIsExact(t *testing.T) {
	proptest.Check(t, 9000, func(t *rapid.T) {
		size := rapid.IntRange(0, 400)
		ours, theirs, want := sets(rapid.Uint64().Draw(t, "seed"), size.Draw(t, "both"), size.Draw(t, "here"), size.Draw(t, "there"))
		salt := rapid.Uint64().Draw(t, "salt")
		d, _ := decode(ours, theirs, salt)
		if got, ok := d.Ours(ours, ours.n(), salt); !ok || !slices.Equal(got, want) {
			t.Fatalf("found %v, %v, want %v", got, ok, want)
		}
	})
}

// TestCachedPrefix checks that cached cells equal those of a full pass, and cost only the new operations.
func TestCachedPrefix(t *testing.T) {
	proptest.Check(t, 6000, func(t *rapid.T) {
		set, _, _ := drawSets(t)
		part, s := rapid.Uint32Max(set.n()).Draw(t, "part"), Sketch{Salt: 7}
		s.Cells(set, part, 0, 1)
		got, hashed := s.Cells(set, set.n(), 3, cachedCells)
		if want := set.cells(&Sketch{Salt: 7}, 0, 2*cachedCells)[3:cachedCells]; !slices.Equal(got, want) || hashed != set.n()-part {
			t.Fatalf("hashed %d of %d after %d, and the cells are equal: %v", hashed, set.n(), part, slices.Equal(got, want))
		}
	})
}

// countingSet counts the operations that are read.
type countingSet struct {
	list
	reads int
}

func (s *countingSet) Op(i uint32) *op.Operation {
	s.reads++
	return s.list[i]
}

// TestLargePullsReadTheSetOnce makes pulls of several rounds while a set grows. The cells must equal those of a new
// sketch, and each operation must be read once for each size of prefix rather than once for each round.
func TestLargePullsReadTheSetOnce(t *testing.T) {
	all, _, _ := sets(1, 2000, 0, 0)
	set, s := &countingSet{list: all}, Sketch{Salt: 7}
	for n := uint32(200); n <= all.n(); n += 200 {
		from := 0
		for _, to := range []int{32, 150, 220, 400, 700} {
			got, hashed := s.Cells(set, n, from, to)
			if !slices.Equal(got, all[:n].cells(&Sketch{Salt: 7}, from, to)) || to > cachedCells && hashed != n {
				t.Fatalf("cells %d to %d of %d operations are wrong, or %d are charged", from, to, n, hashed)
			}
			from = to
		}
	}
	if set.reads > 3*len(all) {
		t.Errorf("%d reads of %d operations", set.reads, len(all))
	}
}

// TestCellsPerDifference checks the overhead against the paper's curve, which peaks at 1.72 for 4 differences and falls
// to 1.35. It also reports what asking in rounds adds when the counts of the two ends give no hint.
func TestCellsPerDifference(t *testing.T) {
	for _, c := range []struct {
		n, tries    int
		least, most float64
	}{{4, 2000, 1.62, 1.85}, {128, 100, 1.36, 1.48}, {2000, 20, 1.33, 1.40}} {
		var streamed, asked, rounds float64
		for seed := range uint64(c.tries) {
			ours, theirs, _ := sets(seed, 0, c.n/2, c.n/2)
			a, b, d := ours.cells(&Sketch{}, 0, 2*c.n+500), theirs.cells(&Sketch{}, 0, 2*c.n+500), &Decoder{}
			for i := 0; !d.Add(a[i:i+1], b[i:i+1]); {
				i++
			}
			inRounds, k := decode(ours, theirs, 0)
			streamed, asked, rounds = streamed+float64(d.Len()), asked+float64(inRounds.Len()), rounds+float64(k)
		}
		all := float64(c.n * c.tries)
		streamed, asked, rounds = streamed/all, asked/all, rounds/float64(c.tries)
		t.Logf("%d differences: %.2f cells each (the paper: 1.35 to 1.72); asked for in %.1f rounds, %.2f", c.n, streamed, rounds, asked)
		if streamed < c.least || streamed > c.most || rounds > 3 || c.n > initialCells && asked > 2 {
			t.Errorf("want %.2f to %.2f, in 3 rounds, and 2 at most", c.least, c.most)
		}
	}
}

// TestLoopingCells decodes an item that is only in its first cell, and so reappears whenever it is peeled.
func TestLoopingCells(t *testing.T) {
	forged := make([]wire.Cell, 64)
	forged[0] = newCellCursor(5, 1).item
	var d Decoder
	if d.Add(make([]wire.Cell, 64), forged) || len(d.peeled) != 64 {
		t.Errorf("decoded, or peeled %d", len(d.peeled))
	}
}

// TestGroundIDs checks that two ids constructed to collide under one salt cancel out under that salt only.
func TestGroundIDs(t *testing.T) {
	a, b := &op.Operation{}, &op.Operation{}
	b.ID[0] = 1
	binary.LittleEndian.PutUint64(b.ID[8:], mix(0)^mix(1))
	for salt, want := range []int{0, 1, 1} {
		d, _ := decode(list{a}, list{b}, uint64(2*salt))
		if got, _ := d.Ours(list{a}, 1, uint64(2*salt)); len(got) != want {
			t.Errorf("salt %d: found %v", 2*salt, got)
		}
	}
}

// search returns what a Search finds, and the number of ranges that it queries.
func search(ours list, theirs uint32, answer func([]wire.Range) []wire.Fingerprint) (found []uint32, asked int) {
	x := NewSearch(Sort(ours, ours.n(), 1), theirs)
	for ranges := x.Ranges(); ranges != nil && asked <= 2*len(ours) && x.Take(answer(ranges)); ranges = x.Ranges() {
		asked += len(ranges)
	}
	return slices.Sorted(slices.Values(x.Ours)), asked
}

func TestRangesAreExact(t *testing.T) {
	check := func(fatalf func(string, ...any), ours, theirs list, want []uint32) {
		if got, asked := search(ours, theirs.n(), Sort(theirs, theirs.n(), 1).Fingerprints); !slices.Equal(got, want) || int64(asked) > MostRanges(theirs.n()) {
			fatalf("found %d, want %d, in %d ranges", len(got), len(want), asked)
		}
	}
	proptest.Check(t, 4000, func(t *rapid.T) {
		ours, theirs, want := drawSets(t)
		check(t.Fatalf, ours, theirs, want)
	})
	ours, theirs, want := sets(1, 30_000, 2000, 2000) // more ranges at once than a frame holds
	check(t.Fatalf, ours, theirs, want)
}

// TestRangesEnd checks that, whatever the fingerprints, fewer than 2n ranges are queried and nothing is found twice.
func TestRangesEnd(t *testing.T) {
	proptest.Check(t, 5000, func(t *rapid.T) {
		ours, _, _ := drawSets(t)
		counts := rapid.SliceOfN(rapid.SampledFrom([]uint32{1 << 31, 17, 16, 0}), 1, 5).Draw(t, "counts")
		found, asked := search(ours, rapid.Uint32().Draw(t, "count"), func(ranges []wire.Range) (prints []wire.Fingerprint) {
			for i := range ranges {
				prints = append(prints, wire.Fingerprint{Count: counts[i%len(counts)]})
			}
			return prints
		})
		if asked > 2*len(ours) || len(found) != len(ours) || len(slices.Compact(found)) != len(ours) {
			t.Fatalf("%d ranges found %d of %d", asked, len(found), len(ours))
		}
	})
}

// TestUnknownItem checks that a decoder reports cells that name, as one of ours, an operation that we do not have.
func TestUnknownItem(t *testing.T) {
	ours, theirs, _ := sets(1, 40, 1, 0)
	d, _ := decode(ours, theirs, 7)
	if got, ok := d.Ours(theirs, theirs.n(), 7); ok {
		t.Errorf("found %v in a set that lacks the operation", got)
	}
}

// BenchmarkFirstPull computes the cells for the first pull on a link, which reads the whole set.
func BenchmarkFirstPull(b *testing.B) {
	set, _, _ := sets(1, 10_000, 0, 0)
	s := Sketch{}
	for b.Loop() {
		s = Sketch{Salt: s.Salt + 1}
		set.cells(&s, 0, cachedCells)
	}
}
