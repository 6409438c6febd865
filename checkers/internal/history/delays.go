package history

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// measureDelays adds the metrics: how soon writes are acknowledged, and how soon clients that poll read what others added.
func (c *Checker) measureDelays(objects []*object, v sim.View) {
	var acknowledged, visible []delays.Sample
	var unseen []unseenWrite
	writes := 0
	for _, o := range objects {
		for _, write := range o.writes {
			if write.Outcome != clientlog.Denied {
				writes++
			}
			if write.Outcome == clientlog.Answered {
				acknowledged = append(acknowledged, workOn(write, write.Host).EndingAt(write.Return))
			} else {
				c.Miss("write acknowledged", workOn(write, write.Host), c.whyUnacknowledged(write, v))
			}
		}
		if o.Type == clientlog.Set || o.Type == clientlog.Text {
			took, missed := o.sightings()
			visible = append(visible, took...)
			unseen = append(unseen, missed...)
		}
	}
	c.Percentiles("write acknowledged", acknowledged, writes)
	slowest := time.Duration(0)
	for _, s := range visible {
		slowest = max(slowest, s.Took)
	}
	for _, u := range unseen {
		c.Miss("write visible", workOn(u.write, u.reader.log.Host), c.whyUnseen(u, slowest, v))
	}
	if sightings := len(visible) + len(unseen); sightings > 0 {
		c.Percentiles("write visible", visible, sightings)
	}
}

// workOn identifies a host's wait for a write in a measure of delay.
func workOn(write *clientlog.Op, h sim.HostID) delays.Work {
	w := delays.Work{Host: h, Begin: write.Call}
	if h == write.Host {
		w.Request = write.Request
	}
	return w
}

func (c *Checker) inCore(h sim.HostID) bool { return truth.Index{Truth: c.truth}.InCore(h) }

func (c *Checker) whyUnacknowledged(write *clientlog.Op, v sim.View) delays.Cause {
	switch {
	case write.Outcome == clientlog.Denied:
		return delays.Denied
	case !v.Up(write.Host) || v.Life(write.Host) != write.Session:
		return delays.HostDown
	case !c.inCore(write.Host):
		return delays.OutsideCore
	}
	return delays.Open
}

// whyUnseen returns why no poll showed a write. Polls end with the workload, so the last writes show only in the final
// read. Such a write is late only if the polls had missed it for longer than the slowest one that they saw.
func (c *Checker) whyUnseen(u unseenWrite, slowest time.Duration, v sim.View) delays.Cause {
	_, arrived := u.reader.polled[u.write.Value]
	switch h := u.reader.log.Host; {
	case arrived && u.reader.lastPoll-u.write.Call <= slowest:
		return delays.Unobserved
	case !v.Up(h):
		return delays.HostDown
	case !c.inCore(h) || !c.inCore(u.write.Host):
		return delays.OutsideCore
	}
	return delays.Open
}

// poller is what one client has read of an object.
type poller struct {
	log      *clientlog.Log
	polled   map[int64]bool // by each value that it has read: whether it did so before the final read
	lastPoll time.Duration
}

// unseenWrite is a write that no poll of a client showed.
type unseenWrite struct {
	write  *clientlog.Op
	reader *poller
}

// sightings returns the times from acknowledged additions that nobody removed to the first poll that shows them, at each
// other client that polls, and the additions that no poll showed.
func (o *object) sightings() (took []delays.Sample, unseen []unseenWrite) {
	counts := func(write *clientlog.Op, log *clientlog.Log) bool {
		return write != nil && write.Outcome == clientlog.Answered && write.Host != log.Host && len(o.removes[write.Value]) == 0
	}
	var pollers []*poller
	var p *poller // its sessions are adjacent
	for _, s := range o.sessions {
		if !s.log.Polls {
			continue
		}
		if p == nil || s.log != p.log {
			p = &poller{log: s.log, polled: map[int64]bool{}}
			pollers = append(pollers, p)
		}
		for _, read := range s.ops {
			if read.Action == clientlog.Read && !read.Final {
				p.lastPoll = read.Call
			}
			for _, value := range read.Seen {
				if _, seen := p.polled[value]; seen {
					continue
				}
				p.polled[value] = !read.Final
				if !read.Final && counts(o.writeOf(value), p.log) {
					took = append(took, workOn(o.writeOf(value), p.log.Host).EndingAt(read.Return))
				}
			}
		}
	}
	for _, p := range pollers {
		for _, write := range o.writes {
			if counts(write, p.log) && !p.polled[write.Value] {
				unseen = append(unseen, unseenWrite{write, p})
			}
		}
	}
	return took, unseen
}
