package model

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Leaver returns whom a request removes from a room, or its requester if it revokes nobody else. Otherwise it returns zero.
func (r *Request) Leaver() decode.Key {
	isOther := func(who decode.Key) bool { return who != r.Identity }
	switch {
	case r.Kind == "remove_room_member":
		return decode.ToKey(r.linkFields().User)
	case r.Kind == "revoke" && len(r.Named) > 0 && !slices.ContainsFunc(r.Named, isOther):
		return r.Identity
	}
	return decode.Key{}
}

// noteDeparture marks a request by which its user may leave a space with beacons, or a room there, and that asks for the reply
// final. Its host first fetches from a quorum, and decides it then.
func (b *History) noteDeparture(r *Request) {
	if !r.WantsFinal || r.Leaver() == (decode.Key{}) || b.PlacementsInForce(r.Host, r.Space) == nil {
		return
	}
	r.FinalDeparture = b.SpaceByID[r.Space].ActsFor(r.Identity, r.Leaver(), r.At) != No
	if r.FinalDeparture && b.fetchesBeforeLeaving(r.Host, r.Life) {
		r.Traits.Remote = true
		r.MayWait = true
	}
}

// DevicesKnownTo returns the keys that are certainly linked devices of some users for the author of an operation, ascending.
func (s *Space) DevicesKnownTo(o *Operation, users []decode.Key) []decode.Key {
	isSeen := func(r *RightsOp) bool { return o.RightsPast.Has(r.Number) }
	linksElsewhere := func(r *RightsOp) bool { return !slices.Contains(users, r.LinksTo) }
	return slices.DeleteFunc(decode.SortedKeys(s.acceptances), func(key decode.Key) bool {
		grants := func(g *RightsOp) bool { return g.Kind != DelegateKind && g.Roles[key] > 0 }
		mayBeUser := len(s.grants[key]) > 0 || slices.ContainsFunc(s.ScopedGrants, grants)
		isLinked := slices.ContainsFunc(s.acceptances[key], isSeen) && !slices.ContainsFunc(s.acceptances[key], linksElsewhere)
		return mayBeUser || !isLinked
	})
}

// Targets returns those whom a change of rights names. A revocation also names the linked devices that its host has added.
func (r *Request) Targets() []decode.Key {
	o := r.Signed
	if r.Kind != "revoke" || o == nil || o.Rights == nil || o.Space == nil {
		return r.Named
	}
	targets := slices.Clone(r.Named)
	for _, key := range o.Rights.Named {
		isItsUser := func(user decode.Key) bool { return o.Space.ActsFor(key, user, o.At) != No }
		if !slices.Contains(r.Named, key) && slices.ContainsFunc(r.Named, isItsUser) {
			targets = append(targets, key)
		}
	}
	return targets
}
