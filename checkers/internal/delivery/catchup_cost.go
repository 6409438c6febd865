package delivery

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// catchUpCost records what one host missed and what honest hosts sent it in responses (VM-7, NODE-5). Only old
// operations count, those that have had time to reach every replica: a host that gets one for the first time was away,
// and a host that gets one again pays for it.
type catchUpCost struct {
	boot       sim.Key        // the step of its last boot: what it applies in that step came from its disk
	missed     model.OpVolume // old operations that were new to it
	requested  model.OpVolume // operations in its wants, counted each time
	duplicates model.OpVolume // old operations that it already had
	responses  int            // responses that contained old operations
	useless    int            // those in which all old operations were duplicates
	lastAt     time.Duration  // of the last response with a duplicate
	lastEvent  string
	lastWant   stepSpace

	pulledAt  time.Duration     // of its last pull, until a response arrives; then 0
	pulledOn  *endpoint         // its connection; late responses to earlier pulls come on others
	abandoned []*abandonedPulls // of each connection that has any
}

// abandonedPulls are the pulls on one connection that a host gave up after a whole timeout without a response.
type abandonedPulls struct {
	count     int
	lateBytes int // of the duplicates that have come on it since the first
}

// stepSpace identifies a want by the step that sent it and its space.
type stepSpace struct {
	step  sim.Key
	space decode.Key
}

// isOld reports whether an operation has had time to reach every replica.
func (d *Checker) isOld(t *trackedOp, at time.Duration) bool {
	return t.saved >= 0 && at > t.saved+d.spread
}

// countIfMissed counts an operation that a host applies as missed if it is old and did not come from the host's disk.
func (d *Checker) countIfMissed(e *sim.Event, t *trackedOp) {
	if c := &d.costs[e.Host]; c.boot != e.Key && d.isOld(t, e.Key.At) {
		c.missed.Add(t.op)
	}
}

// countIfAbandons counts a pull that replaces one without a response. On a slow link, that response may still come.
func (d *Checker) countIfAbandons(e *sim.Event, out *step.Send) {
	class, _ := decode.OpenV3Frame(out.Bytes)
	if class != decode.PullClass || d.endpoint(e, out.Conn) == nil {
		return
	}
	c := &d.costs[e.Host]
	if c.pulledAt != 0 && e.Key.At >= c.pulledAt+d.History.Truth.Node.CatchUp {
		c.abandonPull()
	}
	c.pulledAt = e.Key.At
	c.pulledOn = d.endpoint(e, out.Conn)
}

func (c *catchUpCost) abandonPull() {
	x := &c.pulledOn.abandoned
	if x.count == 0 {
		c.abandoned = append(c.abandoned, x)
	}
	x.count++
}

// lateAllowance returns the bytes of duplicates that a host's abandoned pulls explain. A response may have several frames, which
// the host cannot call back, but needs no more than one copy of what it missed.
func (c *catchUpCost) lateAllowance(frameBytes int) (total int) {
	for _, x := range c.abandoned {
		total += max(x.count*frameBytes, min(x.lateBytes, x.count*c.missed.Bytes))
	}
	return total
}

// onPush records the new and the duplicate operations in a response between honest hosts, before the receiver
// processes it.
func (d *Checker) onPush(e *sim.Event, in *step.Packet) {
	if in.Channel != step.Reliable || !d.honest(e.Host) || !d.honest(e.Key.Src) {
		return
	}
	f, _ := decode.OpenFrame(in.Bytes)
	wantsReceipt, ops := f.Push()
	if wantsReceipt {
		return
	}
	d.checkResponseProcessed(e.Host)
	c, owed := &d.costs[e.Host], &d.obligations[e.Host]
	old, duplicates := 0, 0
	bytesBefore := c.duplicates.Bytes
	for raw := range d.History.PushedOps(ops) {
		t := d.index.find(raw)
		if t == nil {
			continue
		}
		has := t.holders.Has(int(e.Host))
		if !has {
			owed.response, owed.unprocessed = e.Key, append(owed.unprocessed, t)
		}
		if d.isOld(t, e.Key.At) {
			if old++; has {
				duplicates++
				c.duplicates.Add(t.op)
			}
		}
	}
	end := d.endpoint(e, in.Conn)
	if end != nil && end.abandoned.count > 0 {
		end.abandoned.lateBytes += c.duplicates.Bytes - bytesBefore
	}
	if old > 0 {
		c.responses++
	}
	if old > 0 && end == c.pulledOn {
		c.pulledAt = 0
	}
	if old > 0 && duplicates == old {
		c.useless++
	}
	if duplicates > 0 {
		c.lastAt, c.lastEvent = e.Key.At, e.ID()
	}
}

// checkCatchUpCost checks that the duplicates that each host was sent stay within the sum of:
//   - what it missed: it catches up from one neighbour at a time and from another after a timeout, so that may come twice;
//   - what it requested by id, each time: wants that queued up behind a partition are all served when it heals;
//   - one full response from each neighbour that it dialled, which may be in flight when the host has everything;
//   - the late response to each pull that it abandoned.
func (d *Checker) checkCatchUpCost() {
	var total catchUpCost
	for h := range d.costs {
		c := &d.costs[h]
		total.missed.Ops += c.missed.Ops
		total.missed.Bytes += c.missed.Bytes
		total.duplicates.Ops += c.duplicates.Ops
		total.duplicates.Bytes += c.duplicates.Bytes
		total.responses += c.responses
		total.useless += c.useless
		if c.responses == 0 {
			continue
		}
		if d.History.Truth.Node.Answer <= 0 {
			d.props.catchUpCost.Skip("response size unknown")
			continue
		}
		d.props.catchUpCost.Check()
		frameBytes := d.History.Truth.GreatestLimit(truth.CatchUpBytes) // of any supplier
		limit := c.missed.Bytes + c.requested.Bytes + d.History.Truth.Node.Dials*frameBytes + c.lateAllowance(frameBytes)
		if c.duplicates.Bytes > limit {
			v := report.At(c.lastAt, sim.HostID(h)).Event(c.lastEvent)
			d.props.catchUpCost.Fail(v.Want("at most %d bytes", limit).Got("%d", c.duplicates.Bytes),
				"host %d was sent %d old operations that it already had, after it missed %d (%d bytes) and requested %d bytes by id",
				h, c.duplicates.Ops, c.missed.Ops, c.missed.Bytes, c.requested.Bytes)
		}
	}
	d.Metric("old operations that were missed", float64(total.missed.Ops), "")
	d.Metric("bytes that were missed", float64(total.missed.Bytes), "B")
	d.Metric("old operations sent again", float64(total.duplicates.Ops), "")
	d.Metric("bytes sent again", float64(total.duplicates.Bytes), "B")
	d.Metric("answers with old operations", float64(total.responses), "")
	d.Metric("answers with nothing else than what was there", float64(total.useless), "")
}
