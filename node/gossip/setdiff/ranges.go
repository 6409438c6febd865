package setdiff

import (
	"cmp"
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// branchFactor is the number of parts into which a range is split if the two ends differ in it.
const branchFactor = 16

// Sorted is a set in (clock, short id) order, which keeps operations written at about the same time together.
type Sorted []item

type item struct {
	key   wire.Key
	sum   uint64 // prefix sum of the short ids, including this one
	index uint32
}

// Sort sorts the first n operations of a set.
func Sort(set Set, n uint32, salt uint64) Sorted {
	s := make(Sorted, n)
	for i := range n {
		o := set.Op(i)
		s[i] = item{key: wire.Key{Clock: o.Clock, Short: Short(salt, &o.ID)}, index: i}
	}
	slices.SortFunc(s, func(a, b item) int { return compare(a.key, b.key) })
	sum := uint64(0)
	for i := range s {
		sum += s[i].key.Short
		s[i].sum = sum
	}
	return s
}

func compare(a, b wire.Key) int {
	return cmp.Or(cmp.Compare(a.Clock, b.Clock), cmp.Compare(a.Short, b.Short))
}

// Fingerprints returns the set's fingerprint for each range. Each costs O(log n), even if the ranges are wide, inverted
// or repeated.
func (s Sorted) Fingerprints(ranges []wire.Range) []wire.Fingerprint {
	prints := make([]wire.Fingerprint, len(ranges))
	for i, r := range ranges {
		part := s[sort.Search(len(s), func(k int) bool { return compare(s[k].key, r.First) >= 0 }):]
		part = part[:sort.Search(len(part), func(k int) bool { return compare(part[k].key, r.Last) > 0 })]
		prints[i] = part.fingerprint()
	}
	return prints
}

func (s Sorted) fingerprint() wire.Fingerprint {
	p := wire.Fingerprint{Count: uint32(len(s))}
	if len(s) > wire.MaxListed {
		p.Shorts = []uint64{s[len(s)-1].sum - s[0].sum + s[0].key.Short}
		return p
	}
	for i := range s {
		p.Shorts = append(p.Shorts, s[i].key.Short)
	}
	return p
}

// MostRanges returns an approximate upper bound on the ranges that an honest Search queries from an end with n
// operations. It splits only ranges in which that end has more than MaxListed, and 2³² operations make 8 levels.
func MostRanges(n uint32) int64 {
	return int64(initialRanges(n)) + 8*branchFactor*int64(n/(wire.MaxListed+1))
}

// Search uses range-based reconciliation to find which of our operations another end lacks. Only this end chooses
// ranges, and each is smaller than its parent, so it queries fewer than 2n whatever the responses.
type Search struct {
	Ours    []uint32 // indexes found so far, unordered
	pending []Sorted
}

// NewSearch starts a search over s against an end that has the given number of operations. The first ranges are narrow
// enough that the other end can probably list each in full, so one round trip suffices for a few thousand operations.
func NewSearch(s Sorted, theirs uint32) *Search {
	x := &Search{}
	x.split(s, initialRanges(theirs))
	return x
}

func initialRanges(theirs uint32) int { return int(min(max(theirs/4, branchFactor), wire.MaxRanges)) }

func (x *Search) split(s Sorted, parts int) {
	x.pending = slices.AppendSeq(x.pending, slices.Chunk(s, max(1, (len(s)+parts-1)/parts)))
}

// Ranges returns the ranges to query next, or none if the search is complete.
func (x *Search) Ranges() (ranges []wire.Range) {
	for _, s := range x.pending[:min(len(x.pending), wire.MaxRanges)] {
		ranges = append(ranges, wire.Range{First: s[0].key, Last: s[len(s)-1].key})
	}
	return ranges
}

// Take processes the response to Ranges. ok is false unless it has one fingerprint per range.
func (x *Search) Take(prints []wire.Fingerprint) (ok bool) {
	if len(prints) != min(len(x.pending), wire.MaxRanges) {
		return false
	}
	for i, theirs := range prints {
		s := x.pending[i]
		if theirs.Count <= wire.MaxListed || len(s) == 1 {
			for _, it := range s {
				if !slices.Contains(theirs.Shorts, it.key.Short) {
					x.Ours = append(x.Ours, it.index)
				}
			}
		} else if ours := s.fingerprint(); ours.Count != theirs.Count || !slices.Equal(ours.Shorts, theirs.Shorts) {
			x.split(s, branchFactor)
		}
	}
	x.pending = x.pending[len(prints):]
	return true
}
