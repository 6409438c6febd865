package delivery

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// heed is what a host had to do in one step, and would make up for later unseen: from kernel 3 on, pulls and retries come sooner
// than any bound on delivery or durability can tell (VM-6, REP-3).
type heed struct {
	answer  sim.Key
	unread  []*track // what that brought and the host lacked, unless it has refused or forgotten something since
	saving  sim.Key
	unasked *track // what it saved then, until it asked for a receipt
}

// mustAsk takes an operation that its author saves. Which neighbours can be asked is plain where it holds one space, without beacons.
func (d *Checker) mustAsk(e *sim.Event, t *track, s *model.Space) {
	c, h := &d.circles.hosts[e.Host], &d.heeds[e.Host]
	if len(d.Truth.Host(e.Host).Spaces) != 1 || d.Truth.Spaces[s.Number].Acks > 0 || h.saving == e.Key {
		return
	}
	d.asks(e.Host)
	if slices.ContainsFunc(c.ends, func(x end) bool { return x.views > 0 && c.roomy(x.conn) }) {
		h.saving, h.unasked = e.Key, t
	}
}

// asking takes a push that a host sends.
func (h *heed) asking(e *sim.Event, out *step.Send) {
	if h.saving != e.Key {
		return
	}
	f, _ := decode.OpenFrame(out.Bytes)
	if receipt, _ := f.Push(); receipt {
		h.unasked = nil
	}
}

// asks judges, after the step, that an author who had a neighbour with room asked for receipts as it saved.
func (d *Checker) asks(host sim.HostID) {
	if h := &d.heeds[host]; h.unasked != nil {
		d.Fail(h.saving.At, "", "host %d saved operation %s (%s), and asked none of its neighbours for a receipt then", host, h.unasked.op, h.unasked.op.Kind)
		h.unasked = nil
	}
}

// reads judges, after the step, that a host has all that an answer brought, or keeps it until its causes come.
func (d *Checker) reads(host sim.HostID) {
	h := &d.heeds[host]
	for _, k := range h.unread {
		if !k.holds.Has(int(host)) && !k.waits.Has(int(host)) {
			d.Fail(h.answer.At, "", "host %d was sent operation %s (%s) by host %d in an answer, and neither took nor refused it", host, k.op, k.op.Kind, h.answer.Src)
			break
		}
	}
	h.unread = nil
}
