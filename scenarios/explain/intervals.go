package explain

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
)

// interval is a period of virtual time, without its end.
type interval struct{ begin, end time.Duration }

func (i interval) length() time.Duration { return max(0, i.end-i.begin) }

// intervals is a set of times, as disjoint intervals in ascending order.
type intervals []interval

func (s intervals) contains(at time.Duration) bool {
	return slices.ContainsFunc(s, func(i interval) bool { return i.begin <= at && at < i.end })
}

func (s intervals) length() (total time.Duration) {
	for _, i := range s {
		total += i.length()
	}
	return total
}

// span formats a duration for a sentence.
func span(d time.Duration) string { return results.Span(results.Seconds(d)) }
