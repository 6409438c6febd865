package setdiff

import (
	"cmp"
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// branches is into how many parts a range is split where the two ends differ in it.
const branches = 16

// Sorted is a set in the order of (clock, short id), where what was written at one time lies together.
type Sorted []item

type item struct {
	key   wire.Key
	sum   uint64 // of the short ids up to this one
	index uint32
}

// Sort orders the first n operations of a set.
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

// Fingerprints tells what the set has in ranges, in O(log n) for each, however wide, crossed or repeated they are.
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

// MostRanges is about how many ranges an honest Search asks an end that has n operations, at most: it splits only where that
// end has more than MaxListed, and 2³² operations make 8 levels.
func MostRanges(n uint32) int64 {
	return int64(firstRanges(n)) + 8*branches*int64(n/(wire.MaxListed+1))
}

// Search finds by ranges which of our operations another end lacks. This end alone chooses the ranges, and each is smaller than
// the one that it came from: it asks about fewer than 2n, whatever the answers.
type Search struct {
	Ours []uint32 // indexes of those found, in any order
	open []Sorted
}

// NewSearch begins one over a set, with an end that has so many operations. The first ranges are so narrow that this can
// most likely list each: one round trip then does for a few thousand.
func NewSearch(s Sorted, theirs uint32) *Search {
	x := &Search{}
	x.split(s, firstRanges(theirs))
	return x
}

func firstRanges(theirs uint32) int { return int(min(max(theirs/4, branches), wire.MaxRanges)) }

func (x *Search) split(s Sorted, parts int) {
	x.open = slices.AppendSeq(x.open, slices.Chunk(s, max(1, (len(s)+parts-1)/parts)))
}

// Ranges are those to ask about next; none when the search has ended.
func (x *Search) Ranges() (ranges []wire.Range) {
	for _, s := range x.open[:min(len(x.open), wire.MaxRanges)] {
		ranges = append(ranges, wire.Range{First: s[0].key, Last: s[len(s)-1].key})
	}
	return ranges
}

// Take takes the answer to Ranges. It is not ok unless that has one fingerprint for each.
func (x *Search) Take(prints []wire.Fingerprint) (ok bool) {
	if len(prints) != min(len(x.open), wire.MaxRanges) {
		return false
	}
	for i, theirs := range prints {
		s := x.open[i]
		if theirs.Count <= wire.MaxListed || len(s) == 1 {
			for _, it := range s {
				if !slices.Contains(theirs.Shorts, it.key.Short) {
					x.Ours = append(x.Ours, it.index)
				}
			}
		} else if ours := s.fingerprint(); ours.Count != theirs.Count || !slices.Equal(ours.Shorts, theirs.Shorts) {
			x.split(s, branches)
		}
	}
	x.open = x.open[len(prints):]
	return true
}
