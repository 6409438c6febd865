package hub

import (
	"bytes"
	"iter"
	"maps"
	"math/bits"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Only the newest digests are verified. The limit for one author keeps a forger from crowding out the beacons.
const (
	maxDigests         = 24
	maxDigestsByAuthor = 8
)

// totals counts events by "application/event". It has no zero entries, so equal totals have equal encodings. It leaves
// out private events, which beacons and other members cannot count.
type totals map[string]int

func (t totals) add(e *event, n int) {
	if e.private {
		return
	}
	key := kit.AppOf(e.subjectType) + "/" + e.kind.String()
	if t[key] += n; t[key] == 0 {
		delete(t, key)
	}
}

// digest is a claim about the events in the causal past of an operation. The claim is cumulative, so it does not depend on
// other digests, and every replica can verify it.
type digest struct {
	position
	number uint32 // of its operation in the log
	author op.Key
	claim  cbor.RawMessage

	// The rest is kept only while the digest is recent.
	past     opSet
	totals   totals // what its past holds, by this replica's count
	compared bool   // exact and total are up to date
	exact    bool
	total    int
	emptyRow cbor.RawMessage // see row; nil until it is needed
}

// digestIndex is the part of the index that concerns digests.
type digestIndex struct {
	digests []*digest // oldest first
	recent  []*digest // likewise
	stale   bool      // recent must be chosen again

	digestChanges int // how often a digest was added or removed, or the past of a recent one has changed
}

// recount updates the recent digests for an event that is added or removed.
func (x *index) recount(e *event, sign int) {
	for _, d := range x.recent {
		if d.past.has(e.number) {
			d.totals.add(e, sign)
			d.compared = false
			x.digestChanges++
		}
	}
}

// recentDigests returns the digests that count, oldest first, each compared with its past.
func (x *index) recentDigests(s *kit.Space) []*digest {
	if x.stale {
		x.chooseRecent()
	}
	for _, d := range x.recent {
		if !d.compared {
			d.compared, d.exact, d.total = true, bytes.Equal(d.claim, s.Encode(d.totals)), 0
			d.emptyRow = nil
			for _, key := range slices.Sorted(maps.Keys(d.totals)) {
				d.total += d.totals[key]
			}
		}
	}
	return x.recent
}

func (x *index) chooseRecent() {
	var chosen []*digest
	byAuthor := map[op.Key]int{}
	for i := len(x.digests) - 1; i >= 0 && len(chosen) < maxDigests; i-- {
		if d := x.digests[i]; byAuthor[d.author] < maxDigestsByAuthor {
			byAuthor[d.author]++
			chosen = append(chosen, d)
		}
	}
	slices.Reverse(chosen)
	for _, d := range chosen {
		if d.past != nil {
			continue
		}
		d.past, d.totals, d.compared = x.pastOf(d.number, chosen), maps.Clone(x.totals), false
		for e := range x.outside(d.past, len(x.entries)) {
			d.totals.add(e, -1)
		}
	}
	for _, d := range x.recent {
		if !slices.Contains(chosen, d) {
			d.past, d.totals = nil, nil
		}
	}
	x.recent, x.stale = chosen, false
}

// pastOf returns the causal past of an operation. It walks down the log, in which parents come first, and takes over the past
// of each digest that it meets. So it visits only the operations since those digests.
func (x *index) pastOf(number uint32, digests []*digest) opSet {
	past := make(opSet, number/64+1)
	todo := slices.Clone(past)
	todo[number/64] = 1 << (number % 64)
	for w := len(todo) - 1; w >= 0; w-- {
		for todo[w]&^past[w] != 0 {
			n := uint32(64*w + bits.Len64(todo[w]&^past[w]) - 1)
			past[w] |= 1 << (n % 64)
			if i := slices.IndexFunc(digests, func(d *digest) bool { return d.number == n && d.past != nil }); i >= 0 {
				for k, word := range digests[i].past {
					past[k] |= word
				}
			}
			for parent := range x.log.Causes(x.log.Entry(n)) {
				todo[parent/64] |= 1 << (parent % 64)
			}
		}
	}
	past[number/64] &^= 1 << (number % 64)
	return past
}

// outside iterates over the events of those of the first n operations that are not in a set.
func (x *index) outside(set opSet, n int) iter.Seq[*event] {
	return func(yield func(*event) bool) {
		for i := n - 1; i >= 0; i-- {
			if i/64 < len(set) && set[i/64] == ^uint64(0) {
				i -= i % 64
				continue
			}
			if set.has(uint32(i)) || x.entries[i] == nil {
				continue
			}
			for _, e := range x.entries[i].events {
				if !yield(e) {
					return
				}
			}
		}
	}
}

// covered reports whether the first n operations have no public events, or an exact digest follows them all.
func (x *index) covered(s *kit.Space, n int) bool {
	holdsAll := func(past opSet) bool {
		for e := range x.outside(past, n) {
			if !e.private {
				return false
			}
		}
		return true
	}
	return len(x.totals) == 0 || slices.ContainsFunc(x.recentDigests(s), func(d *digest) bool { return d.exact && holdsAll(d.past) })
}

// draftDigest fills in a digest of the whole log.
func (x *index) draftDigest(d *kit.Draft) { d.Set(d.Create(digestType), "totals", x.totals) }

// opSet is a set of operations, with a bit for each number.
type opSet []uint64

func (s opSet) has(n uint32) bool { return int(n/64) < len(s) && s[n/64]>>(n%64)&1 == 1 }
