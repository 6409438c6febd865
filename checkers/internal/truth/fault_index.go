package truth

import (
	"cmp"
	"iter"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// timeline indexes the faults of a Truth. Under churn they are as many as the hosts, and no event may look at them all.
type timeline struct {
	open, unsettled spans                // while a fault is open; and until Settle after, both ends left out
	of              map[sim.HostID][]int // places in Reach, by Cut.Only
	faults          int                  // that it was made of
}

// spans are stretches of time, ascending and apart; both ends belong to each.
type spans [][2]time.Duration

// with adds a stretch that begins no earlier than the last.
func (s spans) with(begin, end time.Duration) spans {
	if n := len(s) - 1; n >= 0 && begin <= s[n][1]+1 {
		s[n][1] = max(s[n][1], end)
		return s
	}
	return append(s, [2]time.Duration{begin, end})
}

// meet finds the end of the first stretch that has an instant between two.
func (s spans) meet(from, to time.Duration) (end time.Duration, ok bool) {
	i, _ := slices.BinarySearchFunc(s, from, func(x [2]time.Duration, at time.Duration) int { return cmp.Compare(x[1], at) })
	if i < len(s) && s[i][0] <= to {
		return s[i][1], true
	}
	return 0, false
}

func (t *Truth) timeline() *timeline {
	x := &t.indexed
	if x.of != nil && x.faults == len(t.Faults) {
		return x
	}
	*x = timeline{of: map[sim.HostID][]int{}, faults: len(t.Faults)}
	settle := t.Settle()
	for _, w := range slices.SortedFunc(slices.Values(t.Faults), func(a, b sim.Window) int { return cmp.Compare(a.Begin, b.Begin) }) {
		x.open, x.unsettled = x.open.with(w.Begin, w.End), x.unsettled.with(w.Begin+1, w.End+settle-1)
	}
	for i, c := range t.Reach {
		x.of[c.Only] = append(x.of[c.Only], i)
	}
	return x
}

// near gives the places in Faults and Reach of all that may disturb either of two hosts, in no order, and perhaps twice.
func (t Index) near(a, b sim.HostID) iter.Seq[int] {
	return func(yield func(int) bool) {
		for _, h := range [...]sim.HostID{0, a, b} {
			for _, i := range t.timeline().of[h] {
				if !yield(i) {
					return
				}
			}
		}
	}
}
