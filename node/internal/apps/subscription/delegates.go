package subscription

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// delegate is a user to whom an issuer delegates a role.
type delegate struct {
	user, issuer op.Key
	role         op.Role
	sole         bool // the user has no other right than the delegations of this issuer
	offered      bool // one of the delegations is to a device
}

// delegates returns each pair of a user and an issuer with a delegation that holds, and the highest role of their
// delegations. They are sorted by issuer and then by user.
func delegates(s *kit.Space) []delegate {
	return kit.Memo(s, "delegates", op.Element{}, func() (all []delegate) {
		roster := s.Roster()
		for user := range roster.Members() {
			holdings := roster.Holdings(user)
			sole := true
			for _, h := range holdings {
				sole = sole && h.Op.Kind == op.RightsDelegate && h.Issuer == holdings[0].Issuer
			}
			for _, h := range holdings {
				if h.Op.Kind == op.RightsDelegate {
					isOffer := func(x rights.Holding) bool { return x.Issuer == h.Issuer && x.ToDevice }
					all = append(all, delegate{user, h.Issuer, h.Role, sole, slices.ContainsFunc(holdings, isOffer)})
				}
			}
		}
		slices.SortFunc(all, func(a, b delegate) int {
			return cmp.Or(a.issuer.Compare(b.issuer), a.user.Compare(b.user), cmp.Compare(b.role, a.role))
		})
		return slices.CompactFunc(all, func(a, b delegate) bool { return a.user == b.user && a.issuer == b.issuer })
	})
}

// shownDelegate is an item of view_delegates.
type shownDelegate struct {
	User   op.Key `cbor:"user"`
	Issuer op.Key `cbor:"issuer"`
	Role   string `cbor:"role"`
	Sole   bool   `cbor:"sole"`
}

// shownWithLink is an item of view_delegates that also says whether the user is a linked device of the issuer.
type shownWithLink struct {
	shownDelegate
	Link  string `cbor:"link"`  // none, offered or accepted
	Since int64  `cbor:"since"` // when it was accepted, by the device's clock; otherwise 0
}

// card returns the item of view_delegates that the node's release shows.
func (d delegate) card(s *kit.Space) any {
	shown := shownDelegate{d.user, d.issuer, kit.RoleName(d.role), d.sole}
	acceptance := s.Roster().Acceptance(d.user)
	switch {
	case !feature.MembershipViews.InSchema(s.Schema()):
		return shown
	case acceptance != nil:
		return shownWithLink{shown, "accepted", acceptance.WallMS}
	case d.offered:
		return shownWithLink{shown, "offered", 0}
	}
	return shownWithLink{shown, "none", 0}
}

// viewDelegates lists the user's own delegations first, since any member can make enough to fill the limit.
func viewDelegates(s *kit.Space, a kit.Args) kit.Object {
	var own, others []any
	for _, d := range delegates(s) {
		shown := d.card(s)
		switch {
		case d.user == s.Me || d.issuer == s.Me:
			own = append(own, shown)
		case s.Role >= op.Member:
			others = append(others, shown)
		}
	}
	return kit.Object{"delegates": kit.Leading(a, append(own, others...))}
}
