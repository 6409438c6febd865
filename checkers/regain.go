package checkers

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// regain judges that catching up costs a host in proportion to what it missed (VM-7, NODE-5). Only old operations count, which had
// the time to reach everybody: whoever gets one for the first time was away, and whoever gets one again in an answer pays for it.
type regain []returned // by host

// returned is what one host missed, and what honest hosts sent it in answers.
type returned struct {
	boot    sim.Key // of its present life: what it takes in then was on its disk
	missed  volume
	wished  volume // what it asked for by name, each time
	again   volume // old operations that it held already
	answers int    // that brought old operations
	idle    int    // of them those that brought nothing else
	last    time.Duration
	event   string // the last answer that brought any again
	pleaded plea   // the last one
}

// plea is a step in which a host asked for operations of a space by name.
type plea struct {
	step  sim.Key
	space key
}

// volume is of operations.
type volume struct{ ops, bytes int }

func (v *volume) add(o *operation) { v.ops++; v.bytes += len(o.bytes) }

// old tells whether an operation had the time to reach everybody.
func (d *delivery) old(k *track, at time.Duration) bool { return k.saved >= 0 && at > k.saved+d.spread }

// reborn begins another life of a host, which holds nothing until it takes it in.
func (d *delivery) reborn(e *sim.Event) {
	d.regain[e.Host].boot = e.Key
	for _, k := range d.order {
		k.holds.remove(int(e.Host))
		k.waits.remove(int(e.Host))
	}
}

// taken notes that a host holds an operation from now on.
func (d *delivery) taken(e *sim.Event, k *track) {
	if x := &d.regain[e.Host]; x.boot != e.Key && d.old(k, e.Key.At) {
		x.missed.add(k.op)
	}
	k.holds.add(int(e.Host))
}

// brought looks at an answer before its host takes it.
func (d *delivery) brought(e *sim.Event, in *step.Packet) {
	if in.Channel != step.Reliable || !d.truth.host(e.Host).Honest || !d.truth.host(e.Key.Src).Honest {
		return
	}
	f, _ := opened(in.Bytes)
	receipt, ops := f.push()
	if receipt {
		return
	}
	x, old, had := &d.regain[e.Host], 0, 0
	d.reads(e.Host)
	h := &d.heeds[e.Host]
	for raw := range d.loose(ops) {
		k := d.thrift.known(raw)
		if k != nil && !k.holds.has(int(e.Host)) {
			h.answer, h.unread = e.Key, append(h.unread, k)
		}
		if k != nil && d.old(k, e.Key.At) {
			if old++; k.holds.has(int(e.Host)) {
				had++
				x.again.add(k.op)
			}
		}
	}
	if old > 0 {
		x.answers++
	}
	if old > 0 && had == old {
		x.idle++
	}
	if had > 0 {
		x.last, x.event = e.Key.At, e.ID()
	}
}

// cost judges each host by all that it was sent. It asks one neighbour at a time to be brought up to date, and another where it waited
// in vain, so that what it missed may come twice, and no more; beside that, each neighbour that it chose may have had one answer on its
// way when all was there. What it asks for by name may come as often as it asked: wishes that stood behind a cut are all granted after it.
func (d *delivery) cost() {
	var all returned
	for h := range d.regain {
		x := &d.regain[h]
		if most := x.missed.bytes + x.wished.bytes + d.truth.Node.Dials*d.truth.Node.Answer; d.truth.Node.Answer > 0 && x.again.bytes > most {
			d.fail(x.last, x.event, "host %d missed %d old operations of %d bytes, asked for %d bytes by name, and was sent %d that it had, of %d bytes; they are to be %d at most", h, x.missed.ops, x.missed.bytes, x.wished.bytes, x.again.ops, x.again.bytes, most)
		}
		all.missed.ops += x.missed.ops
		all.missed.bytes += x.missed.bytes
		all.again.ops += x.again.ops
		all.again.bytes += x.again.bytes
		all.answers += x.answers
		all.idle += x.idle
	}
	d.metric("old operations that were missed", float64(all.missed.ops), "")
	d.metric("bytes that were missed", float64(all.missed.bytes), "B")
	d.metric("old operations sent again", float64(all.again.ops), "")
	d.metric("bytes sent again", float64(all.again.bytes), "B")
	d.metric("answers with old operations", float64(all.answers), "")
	d.metric("answers with nothing else than what was there", float64(all.idle), "")
}
