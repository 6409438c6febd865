package main

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
)

// divergence is the period in which the digests of two runs first differ.
type divergence struct {
	after results.Seconds // the last checkpoint at which they are equal, or 0
	by    results.Seconds // the first at which they are not
}

func (d divergence) String() string {
	if time.Duration(d.by-d.after) <= time.Second {
		return "in the virtual second that ends at " + results.Span(d.by)
	}
	return fmt.Sprintf("between %v and %v of virtual time", d.after, d.by)
}

// firstDivergence compares a run with the checkpoints of an earlier one. It differs at a checkpoint that it has with another
// digest, or that it ended before. If it does not differ, the result's after is the last checkpoint that was compared.
//
// The two are matched by time, because a record of v0.6 or earlier has a checkpoint for every second, however long the run is.
func firstDivergence(earlier []results.Checkpoint, run *results.Record) (d divergence, differs bool) {
	rest := run.Checkpoints
	for _, c := range earlier {
		for len(rest) > 0 && rest[0].At < c.At {
			rest = rest[1:]
		}
		d.by = c.At
		hasSameTime := len(rest) > 0 && rest[0].At == c.At
		switch {
		case hasSameTime && rest[0].Digest != c.Digest, c.At > run.Virtual:
			return d, true
		case hasSameTime:
			d.after = c.At
		}
	}
	return d, false
}
