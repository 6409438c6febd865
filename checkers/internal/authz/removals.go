package authz

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxRevoked is the number of names up to which a revocation takes in devices.
const maxRevoked = 1024

// checkRemovals checks what honest hosts signed to remove others, and to leave.
func (p *Policy) checkRemovals() {
	for _, r := range p.History.Requests {
		o := r.Signed
		if r.FirstStatus != step.Accepted || o == nil || o.Index < 0 {
			continue
		}
		switch {
		case r.Kind == "revoke" && r.Leaver() != r.Identity:
			p.checkDevicesRevoked(r, o)
		case r.FinalDeparture && (r.Kind == "revoke" || r.Leaver() == o.User):
			p.checkDeparture(r, o)
		}
	}
}

// checkDevicesRevoked checks that no later grant to the users of a revocation can bring back their devices.
func (p *Policy) checkDevicesRevoked(r *model.Request, o *model.Operation) {
	named := r.Targets()
	p.props.devicesRevoked.Check()
	for _, device := range o.Space.DevicesKnownTo(o, r.Named) {
		if !slices.Contains(named, device) && len(named) < maxRevoked {
			p.props.devicesRevoked.Fail(atReply(r).Space(r.Space).Ops(o.ID).Known(p.revocationDefect(r)),
				"host %d revoked a user with operation %s, but not its linked device %s, which the next grant lets back in",
				r.Host, o, decode.ShortID(device))
		}
	}
}

// checkDeparture checks that a departure follows the writes of its user that were durable when it was requested.
func (p *Policy) checkDeparture(r *model.Request, o *model.Operation) {
	past := o.Space.PastOf(o)
	var missed *model.Request
	for _, w := range p.History.Requests {
		wasDurable := w.Space == r.Space && w.DurableAt > 0 && w.DurableAt < r.At
		isUsers := w.Signed != nil && w.Signed.Index >= 0 && w.Signed.User == o.User
		if wasDurable && isUsers && !past.Has(w.Signed.Index) && p.History.PlacementsInForce(w.Host, w.Space) != nil {
			missed = w // the last, since the beacons had the least time to forget that
		}
	}
	if missed == nil {
		p.props.departureKeepsWork.Check()
		return
	}
	excuse := p.props.excuses.forgottenByBeacons.If(p.beaconsMayHaveForgotten(missed, o))
	p.props.departureKeepsWork.FailUnless(excuse, atReply(r).Space(r.Space).Ops(o.ID, missed.Op).Known(p.departureDefect(r)),
		"host %d left with operation %s (%s), requested at %v, without its user's operation %s (%s), which was durable at %v",
		r.Host, o, r.Kind, r.At, missed.Signed, missed.Kind, missed.DurableAt)
}

// beaconsMayHaveForgotten reports whether a quorum need not have named a durable write to the host of a departure.
func (p *Policy) beaconsMayHaveForgotten(w *model.Request, departure *model.Operation) bool {
	for i := range p.History.Truth.Hosts {
		host := &p.History.Truth.Hosts[i]
		if host.Beacon && (!host.Honest || p.History.MayHaveLostDisk(sim.HostID(i+1), w.At)) {
			return true
		}
	}
	return slices.ContainsFunc(p.History.Requests, func(r *model.Request) bool {
		return r.Kind == "force_checkpoint" && r.Space == w.Space && r.Signed != nil && r.At <= departure.At
	})
}
