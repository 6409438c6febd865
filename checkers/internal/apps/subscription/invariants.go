package subscription

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

func invariants() []apps.Invariant {
	all := []string{"view_access", "view_members", "view_plan"}
	return []apps.Invariant{
		{
			Name: "access-rights-hold", Statement: "Every role, grant and running subscription that a view shows holds by the space's rights operations.",
			Views: all, Check: rightsHold,
		},
		{
			Name: "access-privacy", Statement: "Only admins see other users' grants, subscriptions and the sales, and a guest sees no other member.",
			Views: all, Check: private,
		},
		{
			Name: "access-offers", Statement: "The ready-made grant of a role or a plan has exactly the role's level and policy.",
			Views: []string{"view_access", "view_plan"}, Check: offersExact,
		},
		{
			Name: "access-profiles", Statement: "The profile that is shown for a member was created by that member.",
			Views: []string{"view_access", "view_members"}, Check: ownProfiles,
		},
		{
			Name: "access-offers-stay", Statement: "A role is not deleted while a plan offers it, nor a policy while a role has it.",
			Writes: []string{"delete_role", "delete_policy"}, Broken: endsOffer, AddedLater: true,
		},
		{
			Name: "invitation-terms", Statement: "A host accepts no use of an invitation that is forged, or that it knows to be withdrawn, expired, spent or without its creator's right.",
			Writes: []string{"use_invitation"}, Broken: breaksTerms,
		},
		{
			Name: "invitation-final", Statement: "With checkpoints, an invitation counts no more users than it allows, and admits only those whose use is final.",
			Views: []string{"view_invitations"}, Check: withinUses,
		},
	}
}

// listed returns the items of a list in a view, and the single one under another key if it is there.
func listed(view apps.Values, list, single string) []apps.Values {
	if one := view.Map(single); one != nil {
		return append(view.Maps(list), one)
	}
	return view.Maps(list)
}

func rightsHold(s *apps.Scene, _ string, _, got apps.Values) string {
	a := accessIn(s)
	holds := func(user decode.Key, shown apps.Values) bool {
		return slices.ContainsFunc(a.grants(user), func(g grant) bool {
			return g.Op.ID == shown.Identity("op") && apps.RoleName(g.role) == shown.Text("role")
		})
	}
	for _, m := range listed(got, "members", "me") {
		user := m.Identity("user")
		if role := apps.RoleName(a.role(user)); role != m.Text("role") {
			return fmt.Sprintf("showed %s as %s, whose role is %s", decode.ShortID(user), m.Text("role"), role)
		}
		for _, g := range m.Maps("grants") {
			if !holds(user, g) {
				return fmt.Sprintf("showed grant %s, which does not give %s that role", decode.ShortID(g.Identity("op")), decode.ShortID(user))
			}
		}
	}
	for _, x := range got.Maps("subscriptions") {
		if x.Text("status") != "ended" && !holds(x.Identity("holder"), x.Map("access")) {
			return fmt.Sprintf("showed subscription %.6x as %s, although its grant does not hold", x.Element("id"), x.Text("status"))
		}
	}
	return ""
}

func private(s *apps.Scene, _ string, _, got apps.Values) string {
	if s.Role >= model.RoleAdmin {
		return ""
	}
	for _, m := range got.Maps("members") {
		if m.Identity("user") != s.User && (s.Role == model.RoleGuest || len(m.Maps("grants")) > 0) {
			return fmt.Sprintf("showed the access of %s to a %s", decode.ShortID(m.Identity("user")), apps.RoleName(s.Role))
		}
	}
	if got.Map("sales") != nil || slices.ContainsFunc(got.Maps("subscriptions"), func(x apps.Values) bool { return x.Identity("holder") != s.User }) {
		return "showed what other users paid to a " + apps.RoleName(s.Role)
	}
	return ""
}

func offersExact(s *apps.Scene, _ string, _, got apps.Values) string {
	for _, x := range append(listed(got, "plans", "plan"), got.Maps("roles")...) {
		role, shown := x.Element("id"), x.Map("grant")
		if s.Is(role, "Plan") {
			role, _ = s.Target(role, "offers", "Role")
		}
		if delete(shown, "epoch"); shown != nil && !(s.Is(role, "Role") && equal(shown, roleFields(s, role))) {
			return fmt.Sprintf("offered a grant for %.6x that differs from its role's level and policy", x.Element("id"))
		}
	}
	return ""
}

func ownProfiles(s *apps.Scene, _ string, _, got apps.Values) string {
	for _, m := range listed(got, "members", "me") {
		if e := m.Element("profile"); e != (apps.ID{}) && !(s.Is(e, "UserIdentity") && s.Creator(e) == m.Identity("user")) {
			return fmt.Sprintf("showed %.6x, which is not a profile that %s created", e, decode.ShortID(m.Identity("user")))
		}
	}
	return ""
}

func endsOffer(s *apps.Scene, f apps.Values) string {
	users := slices.Concat(s.Sources(f.Element("role"), "offers", "Plan"), s.Sources(f.Element("policy"), "limited_by", "Role"))
	if len(users) == 0 {
		return ""
	}
	return fmt.Sprintf("%s %.6x can then no longer be granted", s.Type(users[0]), users[0])
}
