package delivery

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const skipDropped = "the node refused or dropped an operation"

// stepObligations tracks what a host must do within one step (VM-6, REP-3). From release 3 on, pulls and retries repair
// an omission too quickly for the deadlines of delivery and durability to show it.
type stepObligations struct {
	response    sim.Key      // the step that received the last response with new operations
	unprocessed []*trackedOp // those operations, unless the host has refused or dropped any operation since
	saveStep    sim.Key
	needReceipt *trackedOp // what the host saved in saveStep, until it requests a receipt
}

// expectReceiptRequest records that the author of an operation must request a receipt in the step that saves it. In a
// space on beacons a quorum round takes the place of that request.
func (d *Checker) expectReceiptRequest(e *sim.Event, t *trackedOp, s *model.Space) {
	c, o := &d.conns.hosts[e.Host], &d.obligations[e.Host]
	if d.History.Truth.Spaces[s.Number].Acks > 0 {
		if c.hasViews {
			d.props.receiptsRequested.Skip("the space has beacons")
		}
		return
	}
	if o.saveStep == e.Key {
		return
	}
	d.checkReceiptRequested(e.Host)
	if slices.ContainsFunc(c.ends, func(x *endpoint) bool { return slices.Contains(x.views, s.ID) && x.hasCredit() }) {
		o.saveStep, o.needReceipt = e.Key, t
	} else if c.hasViews {
		d.props.receiptsRequested.Skip("no neighbour with send credit")
	}
}

// onPushSent discharges the obligation to request a receipt if the push does so.
func (d *Checker) onPushSent(e *sim.Event, out *step.Send) {
	o := &d.obligations[e.Host]
	if o.saveStep != e.Key || o.needReceipt == nil {
		return
	}
	f, _ := decode.OpenFrame(out.Bytes)
	if wantsReceipt, _ := f.Push(); wantsReceipt {
		d.props.receiptsRequested.Check()
		o.needReceipt = nil
	}
}

// checkReceiptRequested checks, after the step, that an author has requested the receipt that it had to.
func (d *Checker) checkReceiptRequested(h sim.HostID) {
	o := &d.obligations[h]
	if o.needReceipt == nil {
		return
	}
	t, op := o.needReceipt, o.needReceipt.op
	o.needReceipt = nil
	isAhead := func(earlier *trackedOp) bool {
		isEarlier := earlier != t && earlier.saved >= 0 && earlier.saved <= t.saved
		return earlier.op.Host == h && isEarlier && earlier.wasWaitingAt(t.saved)
	}
	if slices.ContainsFunc(d.order, isAhead) {
		d.props.receiptsRequested.Skip("it waits behind an earlier write")
		return
	}
	d.props.receiptsRequested.Check()
	d.props.receiptsRequested.Fail(report.At(o.saveStep.At, h).Ops(op.ID),
		"host %d saved operation %s (%s) and asked no neighbour for a receipt in that step", h, op, op.Kind)
}

// wasWaitingAt reports whether an operation was not durable yet at a time.
func (t *trackedOp) wasWaitingAt(at time.Duration) bool { return t.durableAt == 0 || t.durableAt >= at }

// checkResponseProcessed checks, after the step, that a host has applied or buffered all that a response brought.
func (d *Checker) checkResponseProcessed(h sim.HostID) {
	o := &d.obligations[h]
	if len(o.unprocessed) > 0 {
		d.props.responsesProcessed.Check()
	}
	for _, t := range o.unprocessed {
		if !t.holders.Has(int(h)) && !t.buffered.Has(int(h)) {
			d.props.responsesProcessed.Fail(report.At(o.response.At, h, o.response.Src).Ops(t.op.ID).Missing(0),
				"host %d received operation %s (%s) in a response from host %d, and did not apply, buffer or refuse it",
				h, t.op, t.op.Kind, o.response.Src)
			break
		}
	}
	o.unprocessed = nil
}

// skipResponse releases a host from processing the last response.
func (d *Checker) skipResponse(h sim.HostID, reason string) {
	if o := &d.obligations[h]; len(o.unprocessed) > 0 {
		d.props.responsesProcessed.Skip(reason)
		o.unprocessed = nil
	}
}

// skipObligations releases a host from all that it owes for its last steps.
func (d *Checker) skipObligations(h sim.HostID, reason string) {
	d.skipReaction(h, reason)
	d.skipResponse(h, reason)
	if d.obligations[h].needReceipt != nil {
		d.props.receiptsRequested.Skip(reason)
	}
	d.obligations[h] = stepObligations{}
}
