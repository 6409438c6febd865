package explain

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
)

// interval is a period of virtual time, without its end.
type interval struct{ begin, end time.Duration }

func (i interval) length() time.Duration { return max(0, i.end-i.begin) }

// intervals is a set of times.
type intervals []interval

// merged returns the same times as disjoint intervals in ascending order, which the other methods need for their receiver.
func (s intervals) merged() (out intervals) {
	for _, i := range slices.SortedFunc(slices.Values(s), func(a, b interval) int { return cmp.Compare(a.begin, b.begin) }) {
		switch last := len(out) - 1; {
		case i.length() == 0:
		case last >= 0 && i.begin <= out[last].end:
			out[last].end = max(out[last].end, i.end)
		default:
			out = append(out, i)
		}
	}
	return out
}

func (s intervals) contains(at time.Duration) bool {
	return slices.ContainsFunc(s, func(i interval) bool { return i.begin <= at && at < i.end })
}

func (s intervals) length() (total time.Duration) {
	for _, i := range s {
		total += i.length()
	}
	return total
}

// without returns the times that are not in another set.
func (s intervals) without(other intervals) (rest intervals) {
	other = other.merged()
	for _, i := range s {
		for _, cut := range other {
			if cut.end <= i.begin || cut.begin >= i.end {
				continue
			}
			rest = append(rest, interval{i.begin, cut.begin})
			i.begin = cut.end
		}
		rest = append(rest, i)
	}
	return rest.merged()
}

// span formats a duration for a sentence.
func span(d time.Duration) string { return results.Span(results.Seconds(d)) }
