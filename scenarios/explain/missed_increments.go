package explain

import (
	"cmp"
	"math/big"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// provenMissing returns those of some increments that a read of a counter can be shown to lack. A total does not name its
// parts, so it takes one of two proofs: no chain of packets leads from the increment to the read, or no choice of
// increments that includes it adds up to the total.
func (t *trace) provenMissing(read *clientlog.Op, history objectHistory, due []*clientlog.Op) (missing []*clientlog.Op) {
	past := t.pastOf(t.replyStep(read))
	var begun, heard []*clientlog.Op
	for _, o := range history {
		if o.Action != clientlog.Increment || o.Call > read.Return {
			continue
		}
		begun = append(begun, o)
		if r := t.request(o.Host, o.Request); r != nil && past[r.step] {
			heard = append(heard, o)
		}
	}
	total := cmp.Or(read.Seen...)
	if sumOf(heard) < total { // the hosts share state, or count wrongly
		heard = begun
	}
	impossible := impossibleAmounts(heard, total)
	for _, o := range due {
		if impossible[o.Value] || !slices.Contains(heard, o) {
			missing = append(missing, o)
		}
	}
	return missing
}

// replyStep returns the last step of a read's host up to its reply.
func (t *trace) replyStep(read *clientlog.Op) int32 {
	for i := int32(len(t.steps)) - 1; i >= 0; i-- {
		if sim.HostID(t.steps[i].host) == read.Host && t.timeOf(i) <= read.Return {
			return i
		}
	}
	return -1
}

// impossibleAmounts returns the amounts of increments that cannot be part of a total. If no choice of them gives the total,
// the node counts wrongly, and only an amount above the total is ruled out.
func impossibleAmounts(increments []*clientlog.Op, total int64) map[int64]bool {
	isSum := addsUp(increments, nil, total)
	impossible := map[int64]bool{}
	for _, o := range increments {
		if _, known := impossible[o.Value]; !known {
			impossible[o.Value] = o.Value > total || isSum && !addsUp(increments, o, total-o.Value)
		}
	}
	return impossible
}

// addsUp reports whether some of the increments, without one that may be nil, have a sum.
func addsUp(increments []*clientlog.Op, without *clientlog.Op, sum int64) bool {
	sums, shifted := big.NewInt(1), new(big.Int) // a bit for each sum
	for _, o := range increments {
		if o != without {
			sums.Or(sums, shifted.Lsh(sums, uint(o.Value)))
		}
	}
	return sum >= 0 && sums.Bit(int(sum)) == 1
}

func sumOf(increments []*clientlog.Op) (sum int64) {
	for _, o := range increments {
		sum += o.Value
	}
	return sum
}
