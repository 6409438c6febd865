package history

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/clientlog"
)

// measureDelays adds the metrics: how soon writes are acknowledged, and how soon clients that poll read what others added.
func (c *Checker) measureDelays(objects []*object) {
	var acknowledged, visible []time.Duration
	writes, sightings := 0, 0
	for _, o := range objects {
		for _, write := range o.writes {
			if write.Outcome != clientlog.Denied {
				writes++
			}
			if write.Outcome == clientlog.Answered {
				acknowledged = append(acknowledged, write.Return-write.Call)
			}
		}
		if o.Type == clientlog.Set || o.Type == clientlog.Text {
			delays, expected := o.sightings()
			visible = append(visible, delays...)
			sightings += expected
		}
	}
	c.Percentiles("write acknowledged", acknowledged, writes)
	if sightings > 0 {
		c.Percentiles("write visible", visible, sightings)
	}
}

// sightings returns the times from acknowledged additions that nobody removed to the first poll that shows them, at each
// other client that polls, and how many there would be if every client saw each.
func (o *object) sightings() (delays []time.Duration, expected int) {
	counts := func(write *clientlog.Op, log *clientlog.Log) bool {
		return write != nil && write.Outcome == clientlog.Answered && write.Host != log.Host && len(o.removes[write.Value]) == 0
	}
	var log *clientlog.Log // its sessions are adjacent
	var seen map[int64]bool
	for _, s := range o.sessions {
		if !s.log.Polls {
			continue
		}
		if s.log != log {
			log, seen = s.log, map[int64]bool{}
			for _, write := range o.writes {
				if counts(write, log) {
					expected++
				}
			}
		}
		for _, read := range s.ops {
			for _, value := range read.Seen {
				if !seen[value] && !read.Final && counts(o.writeOf(value), log) {
					delays = append(delays, read.Return-o.writeOf(value).Call)
				}
				seen[value] = true
			}
		}
	}
	return delays, expected
}
