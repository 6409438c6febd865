package delivery

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The checks in this file verify that an honest node neither sends operations that the peer has just advertised nor
// requests operations that it has (VM-6, VM-9). Duplicates do not harm the state, but they crowd new operations out of
// a response, and an empty request leaves its sender waiting for the next exchange of heads.

// checkPushInReaction checks a push that goes to the honest peer whose sync frame the step received.
func (d *Checker) checkPushInReaction(e *sim.Event, out *step.Send, r *receivedFrame) {
	f, _ := decode.OpenFrame(out.Bytes)
	wantsReceipt, ops := f.Push()
	if wantsReceipt {
		return
	}
	if r.kind == decode.PushFrame {
		d.props.noEcho.Fail(report.On(e, e.Host, e.Key.Src),
			"host %d pushed operations back to host %d in the step that received its push", e.Host, e.Key.Src)
		return
	}
	d.props.reliableResponses.Check()
	if out.Channel != step.Reliable {
		d.props.reliableResponses.Fail(report.On(e, e.Host, e.Key.Src),
			"host %d sent its response to host %d on the unreliable channel", e.Host, e.Key.Src)
		return
	}
	d.sync.responses++
	if r.kind == decode.SummaryFrame {
		d.checkSummaryResponse(e, r, ops)
	} else {
		d.checkWantResponse(e, r, ops)
	}
}

// checkSummaryResponse checks that a response continues from the tips in the summary, and is empty only if nothing
// follows them. Honest chains do not fork, so a tip stands for the whole chain up to it.
func (d *Checker) checkSummaryResponse(e *sim.Event, r *receivedFrame, ops func(func([]byte) bool)) {
	r.owed = ""
	f, space := decode.OpenFrame(r.request)
	tips := map[decode.ChainID]uint64{}
	for chain, seq := range f.Summary {
		tips[chain] = seq
	}
	peer, empty := e.Key.Src, true
	for raw := range d.History.PushedOps(ops) {
		empty = false
		t := d.index.find(raw)
		if t == nil {
			continue
		}
		d.sync.opsSent++
		d.props.noRedundantOps.Check()
		d.props.gaplessResponses.Check()
		o := t.op
		seq, tip := o.Header.Seq, tips[o.Chain]
		if seq != tip+1 {
			v := report.On(e, e.Host, peer).Ops(o.ID).Want("sequence number %d", tip+1).Got("%d", seq)
			if seq <= tip {
				d.props.noRedundantOps.Fail(v,
					"host %d sent operation %s (%s) to host %d, whose summary covers it", e.Host, o, o.Kind, peer)
			} else {
				d.props.gaplessResponses.Fail(v,
					"host %d sent operation %s (%s) to host %d without its predecessors in the chain", e.Host, o, o.Kind, peer)
			}
		}
		tips[o.Chain] = max(tip, seq)
	}
	if !empty {
		return
	}
	d.props.emptyResponses.Check()
	for _, t := range d.order {
		if o := t.op; decode.ToKey(o.Header.Space) == space && t.holders.Has(int(e.Host)) && o.Header.Seq > tips[o.Chain] {
			d.props.emptyResponses.Fail(report.On(e, e.Host, peer).Ops(o.ID),
				"host %d sent host %d an empty response, although it has operation %s (%s), which is beyond the summary",
				e.Host, peer, o, o.Kind)
			return
		}
	}
}

// checkWantResponse checks that a response to a want contains only requested operations, each once. A push in reaction
// to heads is only counted.
func (d *Checker) checkWantResponse(e *sim.Event, r *receivedFrame, ops func(func([]byte) bool)) {
	f, _ := decode.OpenFrame(r.request)
	requested := map[decode.Key]bool{}
	for id := range f.IDs {
		requested[id] = true
	}
	for raw := range d.History.PushedOps(ops) {
		t := d.index.find(raw)
		if t == nil {
			continue
		}
		d.sync.opsSent++
		o := t.op
		if r.kind == decode.WantFrame {
			d.props.onlyRequestedOps.Check()
			if !requested[o.ID] {
				d.props.onlyRequestedOps.Fail(report.On(e, e.Host, e.Key.Src).Ops(o.ID),
					"host %d sent operation %s (%s) to host %d twice or without a request", e.Host, o, o.Kind, e.Key.Src)
			}
		}
		delete(requested, o.ID)
		r.pending = slices.DeleteFunc(r.pending, func(id decode.Key) bool { return id == o.ID })
	}
	if !d.endpoint(e, r.conn).hasCredit() {
		r.excuse = d.props.excuses.noCredit // the rest waits until it is requested again
	}
}

// checkSummary checks that a summary covers exactly what its sender has of the honest chains. What it omits comes back
// and crowds out new operations; what it wrongly claims never comes.
func (d *Checker) checkSummary(e *sim.Event, out *step.Send) {
	f, space := decode.OpenFrame(out.Bytes)
	tips := map[decode.ChainID]uint64{}
	for chain, seq := range f.Summary {
		tips[chain] = seq
	}
	for _, l := range d.index.chains[space] {
		d.sync.chainTips++
		d.props.completeSummaries.Check()
		d.props.soundSummaries.Check()
		seq := tips[l.chain]
		if next := l.after(seq); next != nil && next.holders.Has(int(e.Host)) {
			d.props.completeSummaries.Fail(report.On(e, e.Host, next.op.Host).Ops(next.op.ID),
				"host %d summarized the chain of host %d up to sequence number %d, although it has the next operation, %s (%s)",
				e.Host, next.op.Host, seq, next.op, next.op.Kind)
		} else if tip := l.after(seq - 1); seq > 0 && (tip == nil || !tip.holders.Has(int(e.Host))) {
			author := l.ops[0].op.Host
			d.props.soundSummaries.Fail(report.On(e, e.Host, author),
				"host %d summarized the chain of host %d up to sequence number %d, which it does not have", e.Host, author, seq)
		}
	}
}

// checkWant checks that a want requests something, requests nothing that its sender has, and is the step's only want
// for the space.
func (d *Checker) checkWant(e *sim.Event, out *step.Send) {
	f, space := decode.OpenFrame(out.Bytes)
	n, cost := 0, &d.costs[e.Host]
	for id := range f.IDs {
		n++
		t := d.tracked[id]
		if t == nil {
			continue
		}
		cost.requested.Add(t.op)
		d.props.wantsOnlyMissing.Check()
		if t.holders.Has(int(e.Host)) && !d.History.LacksPayloads(e.Host, id) {
			d.props.wantsOnlyMissing.Fail(report.On(e, e.Host).Ops(t.op.ID),
				"host %d requested operation %s (%s), which it already has", e.Host, t.op, t.op.Kind)
		}
	}
	if !d.conns.hosts[e.Host].hasViews { // release 3 asks each neighbour for what that neighbour owes
		d.props.singleWant.Check()
		if cost.lastWant == (stepSpace{e.Key, space}) {
			d.props.singleWant.Fail(report.On(e, e.Host), "host %d sent several want requests for a space in one step", e.Host)
		}
	}
	cost.lastWant = stepSpace{e.Key, space}
	d.sync.opsRequested += n
	d.props.nonEmptyWant.Check()
	if n == 0 {
		d.props.nonEmptyWant.Fail(report.On(e, e.Host), "host %d sent a want request that names no operation", e.Host)
	}
}
