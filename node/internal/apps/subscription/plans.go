package subscription

import (
	"errors"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func definePlan(s *kit.Space, a kit.Args, d *kit.Draft) error {
	switch level := scopeOf(s, a.Element("role")).level; {
	case a.Has("period_ms") == a.Has("epochs"):
		return errors.New("give either period_ms or epochs")
	case a.Has("period_ms") && len(s.Roster().Charter().Timekeepers) == 0:
		return errors.New("period_ms needs a space with timekeepers; give epochs instead")
	case level == op.None || level == op.Admin:
		return errors.New("role must be a guest or member role whose policy still exists")
	}
	plan := d.Create(planType)
	d.SetGiven(plan, a, "name", "price", "currency", "period_ms", "epochs")
	d.Relate(plan, offers, a.Element("role"))
	return nil
}

func updatePlan(_ *kit.Space, a kit.Args, d *kit.Draft) error {
	if !a.Has("name") && !a.Has("price") {
		return errors.New("give name, price or both")
	}
	d.SetGiven(a.Element("plan"), a, "name", "price")
	return nil
}

// offer is what a plan sells. Its level is op.None if that cannot be granted.
type offer struct {
	scope
	periodMS, epochs uint64 // at most one is set
}

func offerOf(s *kit.Space, plan op.Element) offer {
	o := offer{periodMS: uint64(s.Int(plan, "period_ms", 0, maxPeriodMS))}
	if o.periodMS == 0 {
		o.epochs = uint64(s.Int(plan, "epochs", 0, maxEpochs))
	}
	if role, found := s.Target(plan, offers, roleType); found && o.periodMS+o.epochs > 0 && scopeOf(s, role).level < op.Admin {
		o.scope = scopeOf(s, role)
	}
	return o
}

// end returns the time or the epoch, whichever the offer counts in, at which some terms end. It is 0 if they have none.
func (o offer) end(t op.Terms) uint64 {
	if o.periodMS > 0 {
		return t.Until
	}
	return t.Epoch
}

// maxEnd is the latest time or epoch to which a period is added. A grant may name any that fits in 64 bits.
const maxEnd = 1 << 62

// following returns the fields of a grant for the period that follows a time or an epoch, or nil.
func (o offer) following(end uint64) kit.Object {
	fields := o.fields()
	switch {
	case fields == nil || end > maxEnd:
		return nil
	case o.periodMS > 0:
		fields["until"] = end + o.periodMS
	default:
		fields["epoch"] = end + o.epochs
	}
	return fields
}

func planCard(s *kit.Space, plan op.Element) cbor.RawMessage {
	return s.Card("plan", plan, func() kit.Object {
		o := offerOf(s, plan)
		grant := o.fields() // a view has no clock, so the client adds until
		if o.epochs > 0 {
			grant = o.following(s.Roster().Epoch())
		}
		role, _ := s.Target(plan, offers, roleType)
		return kit.Object{
			"id": plan, "name": s.Text(plan, "name"), "price": s.Int(plan, "price", 0, maxPrice), "currency": s.Text(plan, "currency"),
			"period_ms": o.periodMS, "epochs": o.epochs, "role_name": s.Text(role, "name"), "grant": orNull(grant),
			"links": s.Links(plan), "hints": s.Hints(plan),
		}
	})
}

func viewPlan(s *kit.Space, a kit.Args) kit.Object {
	plan, view := a.Element("plan"), kit.Object{"plan": nil, "sales": nil}
	var sold []record
	if s.TypeOf(plan) == planType {
		view["plan"] = planCard(s, plan)
		sold = slices.DeleteFunc(slices.Clone(visibleRecords(s)), func(r record) bool { return r.plan != plan })
	}
	view["subscriptions"] = cards(s, a, slices.Backward(sold), subscriptionCard)
	if s.Role >= op.Admin {
		subscribers, revenue := map[op.Key]bool{}, int64(0)
		for _, r := range sold {
			if revenue += s.Int(r.id, "price", 0, maxPrice); r.holding(s) != nil {
				subscribers[r.holder] = true
			}
		}
		view["sales"] = kit.Object{"subscribers": len(subscribers), "periods": len(sold), "revenue": revenue}
	}
	return view
}

// plansOffering returns the plans that offer a role.
func plansOffering(s *kit.Space, role op.Element) []op.Element {
	return s.Sources(role, offers, planType)
}
