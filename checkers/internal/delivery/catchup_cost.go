package delivery

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// regain judges that catching up costs a host in proportion to what it missed (VM-7, NODE-5). Only old operations count, which had
// the time to reach everybody: whoever gets one for the first time was away, and whoever gets one again in an answer pays for it.
type regain []returned // by host

// returned is what one host missed, and what honest hosts sent it in answers.
type returned struct {
	boot    sim.Key // of its present life: what it takes in then was on its disk
	missed  model.OpVolume
	wished  model.OpVolume // what it asked for by name, each time
	again   model.OpVolume // old operations that it held already
	answers int            // that brought old operations
	idle    int            // of them those that brought nothing else
	last    time.Duration
	event   string // the last answer that brought any again
	pleaded plea   // the last one
}

// plea is a step in which a host asked for operations of a space by name.
type plea struct {
	step  sim.Key
	space decode.Key
}

// old tells whether an operation had the time to reach everybody.
func (d *Checker) old(k *track, at time.Duration) bool { return k.saved >= 0 && at > k.saved+d.spread }

// reborn begins another life of a host, which holds nothing until it takes it in.
func (d *Checker) reborn(e *sim.Event) {
	d.regain[e.Host].boot = e.Key
	for _, k := range d.order {
		k.holds.Remove(int(e.Host))
		k.waits.Remove(int(e.Host))
	}
}

// taken notes that a host holds an operation from now on.
func (d *Checker) taken(e *sim.Event, k *track) {
	if x := &d.regain[e.Host]; x.boot != e.Key && d.old(k, e.Key.At) {
		x.missed.Add(k.op)
	}
	k.holds.Add(int(e.Host))
}

// brought looks at an answer before its host takes it.
func (d *Checker) brought(e *sim.Event, in *step.Packet) {
	if in.Channel != step.Reliable || !d.Truth.Host(e.Host).Honest || !d.Truth.Host(e.Key.Src).Honest {
		return
	}
	f, _ := decode.OpenFrame(in.Bytes)
	receipt, ops := f.Push()
	if receipt {
		return
	}
	x, old, had := &d.regain[e.Host], 0, 0
	d.reads(e.Host)
	h := &d.heeds[e.Host]
	for raw := range d.PushedOps(ops) {
		k := d.thrift.known(raw)
		if k != nil && !k.holds.Has(int(e.Host)) {
			h.answer, h.unread = e.Key, append(h.unread, k)
		}
		if k != nil && d.old(k, e.Key.At) {
			if old++; k.holds.Has(int(e.Host)) {
				had++
				x.again.Add(k.op)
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
func (d *Checker) cost() {
	var all returned
	for h := range d.regain {
		x := &d.regain[h]
		if most := x.missed.Bytes + x.wished.Bytes + d.Truth.Node.Dials*d.Truth.Node.Answer; d.Truth.Node.Answer > 0 && x.again.Bytes > most {
			d.Fail(x.last, x.event, "host %d missed %d old operations of %d bytes, asked for %d bytes by name, and was sent %d that it had, of %d bytes; they are to be %d at most", h, x.missed.Ops, x.missed.Bytes, x.wished.Bytes, x.again.Ops, x.again.Bytes, most)
		}
		all.missed.Ops += x.missed.Ops
		all.missed.Bytes += x.missed.Bytes
		all.again.Ops += x.again.Ops
		all.again.Bytes += x.again.Bytes
		all.answers += x.answers
		all.idle += x.idle
	}
	d.Metric("old operations that were missed", float64(all.missed.Ops), "")
	d.Metric("bytes that were missed", float64(all.missed.Bytes), "B")
	d.Metric("old operations sent again", float64(all.again.Ops), "")
	d.Metric("bytes sent again", float64(all.again.Bytes), "B")
	d.Metric("answers with old operations", float64(all.answers), "")
	d.Metric("answers with nothing else than what was there", float64(all.idle), "")
}
