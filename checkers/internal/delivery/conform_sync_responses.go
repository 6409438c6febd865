package delivery

import (
	"cmp"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// expectResponse records what an honest host owes for a summary or a want from an honest peer: a response to the first
// summary of a space on a connection, whichever other peers it serves, and the wanted operations that it has.
func (d *Checker) expectResponse(e *sim.Event, in *step.Packet, r *receivedFrame) {
	f, space := decode.OpenFrame(in.Bytes)
	if r.kind == decode.SummaryFrame {
		if k := (connSpace{e.Host, e.Life, in.Conn, space}); !d.sync.summarized[k] {
			d.sync.summarized[k] = r.excuse == nil // otherwise the next one must be answered
			d.expectAnswer(e, r, d.props.summaryResponse)
		}
		return
	}
	room := d.History.Truth.Limit(e.Host, e.Life, truth.WantedOps)
	for id := range f.IDs {
		if room == 0 {
			d.props.wantResponse.Skip("beyond the limit of requested operations")
			break
		}
		room--
		if t := d.tracked[id]; t != nil && t.holders.Has(int(e.Host)) {
			r.pending = append(r.pending, id)
			d.expectAnswer(e, r, d.props.wantResponse)
		}
	}
}

// expectAnswer records that a property requires a response to a frame, and counts it as due unless the host has an excuse.
func (d *Checker) expectAnswer(e *sim.Event, r *receivedFrame, duty *report.Property) {
	r.duty, r.owed = duty, e.ID()
	if r.excuse == nil {
		d.sync.responsesDue++
	}
}

// expectRequest records that a host must request an operation that a neighbour's heads advertise, and that it neither
// has nor buffers. It may instead wait for the response to a summary, which brings everything.
func (d *Checker) expectRequest(e *sim.Event, in *step.Packet, r *receivedFrame) {
	if !d.honest(e.Host) || !d.honest(e.Key.Src) {
		return
	}
	f, space := decode.OpenFrame(in.Bytes)
	missing := d.firstMissingHead(e.Host, space, &f)
	if missing == nil {
		return
	}
	x := &d.props.excuses
	r.requestExcuse = cmp.Or(
		r.excuse,
		x.noHandshake.If(r.excuse == nil && !d.endpoint(e, in.Conn).greeted),
		d.ifCorrupted(e),
		x.catchingUp.If(d.mayPostponeCatchUp(hostSpace{e.Host, space}, e.Key.Src, e.Key.At)),
	)
	r.pending, r.duty, r.owed = append(r.pending, missing.op.ID), d.props.requestsAdvertised, e.ID()
	if r.requestExcuse == nil {
		d.sync.newHeads++
	}
}

// firstMissingHead returns the first operation in a heads frame that a host neither has nor buffers, or nil.
func (d *Checker) firstMissingHead(h sim.HostID, space decode.Key, f *decode.Frame) *trackedOp {
	f.Number(4) // how many operations the neighbour has
	f.Take(16)  // the digest of all its heads
	for n := f.Number(1); n > 0 && len(f.Rest) > 0; n-- {
		t := d.tracked[decode.ToKey(f.Take(32))]
		if t != nil && decode.ToKey(t.op.Header.Space) == space && !t.holders.Has(int(h)) && !t.buffered.Has(int(h)) {
			return t
		}
	}
	return nil
}

// closeDuty returns the property that covers the reaction to the frame, or nil if none does, and whether the reaction
// is still owed. Afterwards the frame has no duty.
func (r *receivedFrame) closeDuty() (duty *report.Property, owed bool) {
	duty, r.duty = r.duty, nil
	if r.kind == decode.PushFrame && !r.broughtNew {
		return nil, false
	}
	return duty, r.owed != "" && (r.kind != decode.WantFrame || len(r.pending) > 0)
}

// checkResponded checks, after the step, that a host reacted to the last sync frame that it received. End to end, an
// omission would show only as a delay.
func (d *Checker) checkResponded(h sim.HostID) {
	r := &d.sync.received[h]
	duty, owed := r.closeDuty()
	if duty != nil && !owed {
		duty.Check()
	}
	if owed {
		peer := r.step.Src
		switch v := report.At(r.step.At, h, peer).Event(r.owed); r.kind {
		case decode.PushFrame:
			duty.FailUnless(r.excuse, v, "host %d received new operations from host %d in response to a summary, and did not request more", h, peer)
		case decode.HeadsFrame:
			d.props.requestsAdvertised.FailUnless(r.requestExcuse, v.Ops(r.pending[0]),
				"host %d did not request operation %s, which host %d advertised and it does not have", h, d.tracked[r.pending[0]].op, peer)
		case decode.SummaryFrame:
			duty.FailUnless(r.excuse, v, "host %d did not answer the first summary from host %d on a connection", h, peer)
		default:
			duty.FailUnless(r.excuse, v.Ops(r.pending[0]), "host %d did not send operation %s, which it has and host %d requested",
				h, d.tracked[r.pending[0]].op, peer)
		}
	}
	r.owed, r.pending = "", r.pending[:0]
}

// skipReaction leaves the reaction to the last sync frame undecided, if a host still owes it.
func (d *Checker) skipReaction(h sim.HostID, reason string) {
	r := &d.sync.received[h]
	if duty, owed := r.closeDuty(); owed {
		duty.Skip(reason)
	} else if duty != nil {
		duty.Check()
	}
	r.owed = ""
}
