package durability

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// latencyClass holds the times from acceptance to durability of one class of requests. A request that never became
// durable has the time truth.Forever.
type latencyClass struct {
	name  string // in metric names
	label string // in messages
	due   time.Duration
	times []time.Duration
}

// within counts the requests that became durable within a time.
func (w *latencyClass) within(due time.Duration) (n int) {
	for _, t := range w.times {
		if t <= due {
			n++
		}
	}
	return n
}

// The classes of requests, as indexes into the result of latencyClasses.
const (
	faultFree = iota
	underFault
	afterFault // also at start-up, when the first connections may be missing
)

func (d *Checker) classOf(r *model.Request) int {
	switch at := r.RepliedAt; {
	case d.History.Truth.Disturbed(at, at+d.History.Truth.Promise(1)):
		return underFault
	case d.History.Truth.Disturbed(at-d.History.Truth.Spread(), at) || at < truth.ConnectTime(d.History.Truth.Truth):
		return afterFault
	}
	return faultFree
}

func isAcceptedWrite(r *model.Request) bool {
	return !r.Traits.ReadOnly && r.FirstStatus == step.Accepted && r.Op != decode.Key{}
}

// timeToDurable returns the time from a request's acceptance to its durability, or truth.Forever.
func timeToDurable(r *model.Request) time.Duration {
	if r.DurableAt == 0 {
		return truth.Forever
	}
	return r.DurableAt - r.RepliedAt
}

// latencyClasses sorts the accepted requests into classes, for the metrics. It leaves out those near a fault whose author
// lacked reachable neighbours, and late ones whose host went down or whose run ended before they were due.
func (d *Checker) latencyClasses(end sim.End) [3]latencyClass {
	one, more := d.History.Truth.Promise(1), d.History.Truth.Promise(truth.DurabilityTries)
	all := [3]latencyClass{
		faultFree:  {name: "beside faults", label: "without a fault", due: one},
		underFault: {name: "under a fault", label: "under a fault", due: more},
		afterFault: {name: "soon after a fault", label: "soon after a fault", due: more},
	}
	for _, r := range d.History.Requests {
		p := d.tracked[r.Op]
		if !isAcceptedWrite(r) || p == nil {
			continue
		}
		class := d.classOf(r)
		w := &all[class]
		switch took, due := timeToDurable(r), r.RepliedAt+w.due; {
		case !d.canBeDurable(r.Space) || r.ContentBytes > 0 || d.atBeacons(p):
		case class != faultFree && !d.enoughSources(p, due):
		case took > w.due && due > end.At:
		case took > w.due && r.HostDown && r.HostDownAt <= due:
		default:
			w.times = append(w.times, took)
		}
	}
	return all
}

// checkDurableShare checks that the share of write requests that the scenario requires became durable by the end.
func (d *Checker) checkDurableShare(end sim.End, done, issued int) {
	want := d.History.Truth.MinDurable
	fallsShort := func(n int) bool { return float64(n) < float64(want*float64(issued))-1e-9 }
	isBlocked := func(p *trackedOp) bool { return d.History.RequestOf(p.op) != nil && d.isAmongFullDisks(p, end) }
	isBlockedOrTooFar := func(p *trackedOp) bool {
		isWaiting := p.at < 0 && d.History.RequestOf(p.op) != nil
		return isBlocked(p) || isWaiting && d.History.TooFarFromReplicas(p.op.Host, decode.ToKey(p.op.Header.Space))
	}
	if fallsShort(done) {
		var excuse *report.Excuse
		switch {
		case !fallsShort(done + container.CountFunc(d.authored, isBlocked)):
			excuse = d.props.excuses.fullPeers
		case !fallsShort(done + container.CountFunc(d.authored, isBlockedOrTooFar)):
			excuse = d.props.excuses.tooFewPeers
		}
		d.props.durableShare.FailUnless(excuse, report.At(end.At).Shortfall(0, false).
			Want("at least %.0f %%", 100*want).Got("%.2f %%", report.Percent(done, issued)),
			"%d of %d requests became durable", done, issued)
	}
}

// checkEventuallyDurable checks that authors keep asking for receipts until they have enough, also for operations saved
// before a restart. In the final quiescent period every operation becomes durable whose author is up and has its disk.
// In a run with Byzantine hosts, this applies only to authors that had enough honest neighbours throughout.
func (d *Checker) checkEventuallyDurable(end sim.End, stranded *model.Stranded) {
	property := d.props.eventualDurability
	for _, p := range d.authored {
		if p.saved == 0 {
			continue
		}
		skip, excuse := d.whyNotOwed(p, end), d.durabilityExcuse(p, end, stranded)
		if skip == "" && excuse == nil {
			d.dueDurable++
		}
		switch h, due := p.op.Host, d.finalDeadline(p); {
		case p.at >= 0:
			property.Check()
		case skip != "":
			property.Skip(skip)
		default:
			property.FailUnless(excuse, report.At(due, h).Ops(p.op.ID).Known(d.durabilityDefect(p.op)),
				"operation %s (%s), which host %d saved at %v, never became durable; the deadline was %v, after all faults",
				p.op, p.op.Kind, h, p.saved, due)
		}
	}
}

// finalDeadline returns when an operation must be durable whatever faults came before.
func (d *Checker) finalDeadline(p *trackedOp) time.Duration {
	onRelays := d.History.RelayTime(decode.ToKey(p.op.Header.Space))
	return d.History.Truth.Due(p.saved, d.bootedAt[p.op.Host]) + d.History.Truth.Promise(truth.DurabilityTries) + onRelays
}

// whyNotOwed says why the durability of a saved operation is not covered or not due at the end, or returns "".
func (d *Checker) whyNotOwed(p *trackedOp, end sim.End) string {
	switch {
	case !end.View.Up(p.op.Host):
		return skipHostDown
	case d.finalDeadline(p) > end.At:
		return skipNotDue
	}
	return ""
}

// durabilityExcuse says why a saved operation need not be durable at the end, or returns nil.
func (d *Checker) durabilityExcuse(p *trackedOp, end sim.End, stranded *model.Stranded) *report.Excuse {
	isTooFar := func(x *model.PlacementProposal) bool { return d.History.Truth.TooFarFrom(&x.Placement, p.op.Host) }
	switch h, due := p.op.Host, d.finalDeadline(p); {
	case d.History.MayHaveLostWrite(h, p.saved):
		return d.props.excuses.diskLost
	case !d.canBeDurable(decode.ToKey(p.op.Header.Space)):
		return d.props.excuses.tooFewHosts
	case !d.History.Truth.InCore(h):
		return d.props.excuses.outsideCore
	case d.History.CoreLacksQuorum(h, decode.ToKey(p.op.Header.Space)):
		return d.props.excuses.noCoreQuorum
	case slices.ContainsFunc(d.History.PlacementsInForce(h, decode.ToKey(p.op.Header.Space)), isTooFar):
		return d.props.excuses.farBeacons
	case d.History.TooFarFromReplicas(h, decode.ToKey(p.op.Header.Space)):
		return d.props.excuses.tooFewPeers
	case d.byzantine && !d.enoughSources(p, due):
		return d.props.excuses.tooFewPeers
	case d.isAmongFullDisks(p, end):
		return d.props.excuses.fullPeers
	case stranded.Has(p.op):
		return d.props.excuses.stranded
	}
	return nil
}
