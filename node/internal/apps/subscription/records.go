package subscription

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// record is a Subscription element: one paid period of one user.
type record struct {
	id, plan op.Element // plan is zero once it is retired
	holder   op.Key
	grant    op.ID
	latest   bool // the holder has no newer record of the plan
}

func readRecord(s *kit.Space, id op.Element) record {
	return kit.Memo(s, "record", id, func() record {
		plan, _ := s.Target(id, subscribesTo, planType)
		return record{id: id, plan: plan, holder: kit.Decode[op.Key](s, id, "holder"), grant: kit.Decode[op.ID](s, id, "grant")}
	})
}

// visibleRecords returns the records that the user may see, oldest first. Admins may record one grant concurrently, and
// then the older record counts.
func visibleRecords(s *kit.Space) []record {
	return kit.Memo(s, "records", op.Element{}, func() (all []record) {
		recorded, latest := map[record]bool{}, map[record]int{}
		for _, id := range s.ByHeight(s.All(subscriptionType)) {
			r := readRecord(s, id)
			period, series := record{holder: r.holder, grant: r.grant}, record{holder: r.holder, plan: r.plan}
			if recorded[period] || !seesAccessOf(s, r.holder) {
				continue
			}
			if i, renewed := latest[series]; renewed {
				all[i].latest = false
			}
			recorded[period], latest[series], r.latest = true, len(all), true
			all = append(all, r)
		}
		return all
	})
}

// holding returns the recorded grant, or nil unless the holder has it now.
func (r record) holding(s *kit.Space) *rights.Holding {
	for _, h := range s.Roster().Holdings(r.holder) {
		if h.Op.ID == r.grant && h.Op.Kind == op.RightsGrant {
			return &h
		}
	}
	return nil
}

func (r record) cancelled(s *kit.Space) bool {
	byHolder := func(cancellation op.Element) bool { return s.Creator(cancellation) == r.holder }
	return kit.Decode[bool](s, r.id, "cancelled") || slices.ContainsFunc(s.Sources(r.id, cancels, cancellationType), byHolder)
}

func recordSubscription(s *kit.Space, a kit.Args, d *kit.Draft) error {
	if s.Role < op.Admin { // first, since the denial below would reveal the user's grants
		return step.DenyAppRule.Errorf("only an admin can record a subscription")
	}
	plan, user := a.Element("plan"), a.Identity("user")
	o, records := offerOf(s, plan), visibleRecords(s)
	for _, h := range s.Roster().Holdings(user) {
		if h.Op.Kind != op.RightsGrant || o.end(h.Terms) == 0 || scopeHeld(h).key(s) != o.key(s) ||
			slices.ContainsFunc(records, func(r record) bool { return r.holder == user && r.grant == h.Op.ID }) {
			continue
		}
		id := d.Create(subscriptionType)
		d.Set(id, "holder", user)
		d.Set(id, "grant", h.Op.ID)
		d.Set(id, "plan_name", s.Text(plan, "name"))
		d.Set(id, "price", s.Int(plan, "price", 0, maxPrice))
		d.Set(id, "currency", s.Text(plan, "currency"))
		d.Relate(id, subscribesTo, plan)
		return nil
	}
	return step.DenyNotFound.Errorf("user has no unrecorded grant that matches the plan; send the plan's grant first")
}

func cancelSubscription(s *kit.Space, a kit.Args, d *kit.Draft) error {
	switch r := readRecord(s, a.Element("subscription")); {
	case !seesAccessOf(s, r.holder):
		return step.DenyAppRule.Errorf("only its holder or an admin can cancel a subscription")
	case r.cancelled(s):
		return step.DenyNoChange.Errorf("the subscription is already cancelled")
	case s.Role >= op.Admin:
		d.Set(r.id, "cancelled", true)
	default: // no rule can name the holder, which is a value, so the holder's word is an element of its own
		d.Relate(d.Create(cancellationType), cancels, r.id)
	}
	return nil
}

func subscriptionCard(s *kit.Space, r record) cbor.RawMessage {
	name := "subscription"
	if r.latest {
		name = "latest subscription"
	}
	return s.Card(name, r.id, func() kit.Object {
		current := readRecord(s, r.id) // so that the card depends on the plan
		card := kit.Object{
			"id": r.id, "holder": r.holder, "plan": idOrNull(current.plan, current.plan != op.Element{}),
			"plan_name": s.Text(r.id, "plan_name"), "price": s.Int(r.id, "price", 0, maxPrice), "currency": s.Text(r.id, "currency"),
			"status": "ended", "access": nil, "renew": nil,
		}
		h := r.holding(s)
		if h == nil {
			return card
		}
		card["status"], card["access"] = "cancelled", grantView(s, *h)
		if r.cancelled(s) {
			return card
		}
		card["status"] = "active"
		if o := offerOf(s, current.plan); r.latest && o.end(h.Terms) > 0 {
			if renew := o.following(o.end(h.Terms)); renew != nil {
				renew["who"], card["renew"] = []op.Key{r.holder}, renew
			}
		}
		return card
	})
}
