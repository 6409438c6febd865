package truth

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// faultIndex indexes the faults of a Truth. Under churn there are as many faults as hosts, so no event may scan them
// all.
type faultIndex struct {
	open, settling intervals            // while a fault is open; and from its begin until Settle after HealedAt, exclusive
	unhealed       intervals            // from its begin until HealedAt
	outside        container.Bitset     // the hosts on which a fault lasts
	byHost         map[sim.HostID][]int // indexes into Reach, by Cut.Only
	firstOfKind    []sim.Window         // the earliest fault of each kind
	faults         int                  // how many faults it was built from

	cutOff map[[32]byte][]sim.HostID // by space, those of outside that distance has put there
}

// intervals are closed time intervals, ascending and disjoint.
type intervals [][2]time.Duration

// add adds an interval that begins no earlier than the last one.
func (s intervals) add(begin, end time.Duration) intervals {
	if n := len(s) - 1; n >= 0 && begin <= s[n][1]+1 {
		s[n][1] = max(s[n][1], end)
		return s
	}
	return append(s, [2]time.Duration{begin, end})
}

// firstOverlap returns the end of the first interval that overlaps [from, to].
func (s intervals) firstOverlap(from, to time.Duration) (end time.Duration, ok bool) {
	i, _ := slices.BinarySearchFunc(s, from, func(x [2]time.Duration, at time.Duration) int {
		return cmp.Compare(x[1], at)
	})
	if i < len(s) && s[i][0] <= to {
		return s[i][1], true
	}
	return 0, false
}

func (t *Truth) faultIndex() *faultIndex {
	x := &t.indexed
	if x.byHost != nil && x.faults == len(t.Faults) {
		return x
	}
	*x = faultIndex{byHost: map[sim.HostID][]int{}, faults: len(t.Faults)}
	settle := t.Settle()
	byBegin := func(a, b sim.Window) int { return cmp.Compare(a.Begin, b.Begin) }
	for _, w := range slices.SortedFunc(slices.Values(t.Faults), byBegin) {
		if !slices.ContainsFunc(x.firstOfKind, func(first sim.Window) bool { return first.Kind == w.Kind }) {
			x.firstOfKind = append(x.firstOfKind, w)
		}
		healed := Index{t}.HealedAt(w)
		x.open = x.open.add(w.Begin, w.End)
		x.unhealed = x.unhealed.add(w.Begin, healed)
		x.settling = x.settling.add(w.Begin+1, healed+settle-1)
		for h := range w.Lasting.All() {
			x.outside.Add(int(h))
		}
	}
	Index{t}.indexDistances(x)
	for i, c := range t.Reach {
		x.byHost[c.Only] = append(x.byHost[c.Only], i)
	}
	return x
}

// faultsAt yields the indexes into Faults and Reach of all faults that may disturb either of two hosts, unordered and
// possibly twice.
func (t Index) faultsAt(a, b sim.HostID) iter.Seq[int] {
	return func(yield func(int) bool) {
		for _, h := range [...]sim.HostID{0, a, b} {
			for _, i := range t.faultIndex().byHost[h] {
				if !yield(i) {
					return
				}
			}
		}
	}
}
