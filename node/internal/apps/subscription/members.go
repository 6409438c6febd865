package subscription

import (
	"cmp"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// maxGrants is how many of a member's grants a view shows. Any member can delegate any number of times.
const maxGrants = limits.MemberGrants

// profiles returns each user's newest profile.
func profiles(s *kit.Space) map[op.Key]op.Element {
	return kit.Memo(s, "profiles", op.Element{}, func() map[op.Key]op.Element {
		byUser := map[op.Key]op.Element{}
		for _, profile := range s.ByTime(s.All(profileType)) {
			byUser[s.Creator(profile)] = profile
		}
		return byUser
	})
}

func setProfile(s *kit.Space, a kit.Args, d *kit.Draft) error {
	own := slices.DeleteFunc(s.All(profileType), func(e op.Element) bool { return s.Creator(e) != s.Me })
	setOnNewest(s, d, profileType, s.ByTime(own), a, "name", "about")
	return nil
}

// seesAccessOf reports whether the user may see another's grants and subscriptions.
func seesAccessOf(s *kit.Space, user op.Key) bool { return s.Role >= op.Admin || user == s.Me }

// visibleMembers returns the members that the user may see, by falling role and then by key. Linked devices are
// none of their own.
func visibleMembers(s *kit.Space) []op.Membership {
	return kit.Memo(s, "members", op.Element{}, func() (all []op.Membership) {
		for user, role := range s.Roster().Members() {
			isDevice := s.Roster().User(user) != user
			if !isDevice && (s.Role >= op.Member || user == s.Me) {
				all = append(all, op.Membership{Identity: user, Role: role})
			}
		}
		slices.SortFunc(all, func(a, b op.Membership) int {
			return cmp.Or(cmp.Compare(b.Role, a.Role), a.Identity.Compare(b.Identity))
		})
		return all
	})
}

// isTemporary reports whether a member's role rests only on grants with an end.
func isTemporary(s *kit.Space, m op.Membership) bool {
	return !slices.ContainsFunc(s.Roster().Holdings(m.Identity), func(h rights.Holding) bool {
		return h.Role == m.Role && h.Terms.Until == 0 && h.Terms.Epoch == 0
	})
}

func viewMembers(s *kit.Space, a kit.Args) kit.Object {
	members := visibleMembers(s)
	if a.Has("user") || a.Bool("temporary") {
		members = slices.DeleteFunc(slices.Clone(members), func(m op.Membership) bool {
			return a.Has("user") && m.Identity != a.Identity("user") || a.Bool("temporary") && !(seesAccessOf(s, m.Identity) && isTemporary(s, m))
		})
	}
	page := members[min(int(a.Int("offset")), len(members)):]
	return kit.Object{"members": cards(s, a, slices.All(page), memberCard), "member_count": len(members)}
}

func memberCard(s *kit.Space, m op.Membership) cbor.RawMessage {
	return s.Card("member "+kit.RoleName(m.Role), op.ElementOf(op.ID(m.Identity), 0), func() kit.Object {
		var grants []kit.Object
		if seesAccessOf(s, m.Identity) {
			held := s.Roster().Holdings(m.Identity)
			for _, h := range held[:min(len(held), maxGrants)] {
				grants = append(grants, grantView(s, h))
			}
		}
		profile, found := profiles(s)[m.Identity]
		return kit.Object{
			"user": m.Identity, "role": kit.RoleName(m.Role), "manageable": m.Role <= s.Roster().Manages(s.Role), "grants": grants,
			"profile": idOrNull(profile, found), "name": s.Text(profile, "name"), "about": s.Text(profile, "about"),
		}
	})
}

func scopeHeld(h rights.Holding) scope { return scope{h.Role, clausesOf(h.Terms.Policy)} }

func grantView(s *kit.Space, h rights.Holding) kit.Object {
	source, held := "grant", scopeHeld(h)
	switch h.Op.Kind {
	case op.SpaceCreate:
		source = "genesis"
	case op.RightsDelegate:
		source = "delegation"
	}
	return kit.Object{
		"op": h.Op.ID, "source": source, "issuer": h.Issuer, "role": kit.RoleName(h.Role),
		"until": h.Terms.Until, "epoch": h.Terms.Epoch, "policy": held.policy, "named": roleNames(s)[held.key(s)],
	}
}
