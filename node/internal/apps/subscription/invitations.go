package subscription

import (
	"cmp"
	"crypto/ed25519"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// invitationSchema is the schema that introduced the types Invitation and InvitationUse.
const invitationSchema = 5

// applicationPrefix begins the text that an applicant signs. The space's id and the applicant's identity follow.
const applicationPrefix = "lgos-invitation-1"

// The states of an invitation. If several apply, the first of them counts.
const (
	statusWithdrawn = "withdrawn"
	statusSpent     = "spent"
	statusOrphaned  = "orphaned" // its creator can no longer grant its level
	statusOpen      = "open"
)

// invitation is all that a space records about one key. If several elements have the key, the oldest gives the terms and a
// withdrawal of any counts, so a second element can neither reopen an invitation nor reset its uses.
type invitation struct {
	id        op.Element
	key       op.Key
	withdrawn bool
	users     []op.Key // whose uses count: distinct, in the order of their first records
	refused   []op.Key // the others

	records     []use // of both
	withdrawals []op.ID
}

// isGoverned reports whether the domain rules protect a live element. What an older kind of operation creates under the
// same name is an ordinary element, which any writer can make.
func isGoverned(s *kit.Space, e op.Element) bool {
	schema, _ := op.SchemaOf(s.Creation(e).Kind)
	return schema >= invitationSchema
}

func governed(s *kit.Space, vertexType string) []op.Element {
	return s.ByHeight(slices.DeleteFunc(s.All(vertexType), func(e op.Element) bool { return !isGoverned(s, e) }))
}

func keyOf(s *kit.Space, e op.Element) op.Key { return kit.Decode[op.Key](s, e, "key") }

// invitations returns the space's invitations, oldest first.
func invitations(s *kit.Space) []invitation {
	return kit.Memo(s, "invitations", op.Element{}, func() (all []invitation) {
		byKey := map[op.Key]int{}
		for _, e := range governed(s, invitationType) {
			key := keyOf(s, e)
			i, known := byKey[key]
			if !known {
				i = len(all)
				byKey[key] = i
				all = append(all, invitation{id: e, key: key})
			}
			all[i].withdrawn = all[i].withdrawn || kit.Decode[bool](s, e, "withdrawn")
			for _, w := range s.Graph(e).RegisterWrites(e, "withdrawn") {
				all[i].withdrawals = append(all[i].withdrawals, w.Op.ID)
			}
		}
		recorded := map[[2]op.Key]bool{}
		for _, e := range governed(s, useType) {
			key, user := keyOf(s, e), kit.Decode[op.Key](s, e, "user")
			i, known := byKey[key]
			if known && !recorded[[2]op.Key{key, user}] {
				recorded[[2]op.Key{key, user}] = true
				all[i].add(s, use{user, e.Op()})
			}
		}
		return all
	})
}

func (x invitation) uses(s *kit.Space) int64    { return s.Int(x.id, "uses", 0, maxUses) }
func (x invitation) expires(s *kit.Space) int64 { return s.Int(x.id, "expires", 0, maxExpiry) }

func (x invitation) status(s *kit.Space) string {
	switch {
	case x.withdrawn:
		return statusWithdrawn
	case int64(len(x.users)) >= x.uses(s):
		return statusSpent
	case !mayGrant(s, s.Creator(x.id), levelOf(s, x.id)):
		return statusOrphaned
	}
	return statusOpen
}

// mayGrant reports whether a user may grant a level now.
func mayGrant(s *kit.Space, user op.Key, level op.Role) bool {
	role := s.Roster().Role(user)
	return role >= op.Admin && level <= s.Roster().Manages(role)
}

// findInvitation returns the invitation with a key.
func findInvitation(s *kit.Space, key op.Key) (x invitation, found bool) {
	all := invitations(s)
	i := slices.IndexFunc(all, func(x invitation) bool { return x.key == key })
	if i < 0 {
		return x, false
	}
	return all[i], true
}

func createInvitation(s *kit.Space, a kit.Args, d *kit.Draft) error {
	key := a.Identity("key")
	_, taken := findInvitation(s, key)
	switch {
	case s.Role < op.Admin:
		return step.DenyAppRule.Errorf("only an admin can create an invitation")
	case !mayGrant(s, s.Me, levelNamed(a.Text("level"))):
		return step.DenyAppRule.Errorf("only an owner can invite an admin to this space")
	case taken:
		return step.DenyAppRule.Errorf("another invitation has this key; generate a new one")
	}
	d.SetGiven(d.Create(invitationType), a, "key", "level", "expires", "uses", "note")
	return nil
}

func withdrawInvitation(s *kit.Space, a kit.Args, d *kit.Draft) error {
	e := a.Element("invitation")
	x, _ := findInvitation(s, keyOf(s, e))
	switch {
	case s.Role < op.Admin:
		return step.DenyAppRule.Errorf("only an admin can withdraw an invitation")
	case !isGoverned(s, e):
		return step.DenyNotFound.Errorf("invitation is an ordinary element, which create_invitation did not make")
	case x.withdrawn:
		return step.DenyNoChange.Errorf("the invitation is already withdrawn")
	}
	d.Set(e, "withdrawn", true)
	return nil
}

// useInvitation records a use. Its denials are meant for the applicant, and one who has no valid signature learns nothing of
// the invitation's state.
func useInvitation(s *kit.Space, a kit.Args, d *kit.Draft) error {
	if s.Role < op.Admin {
		return kit.Verbatim(step.DenyAppRule, "Only an admin can accept an invitation.")
	}
	key, user := a.Identity("key"), a.Identity("user")
	x, found := findInvitation(s, key)
	if !found {
		return kit.Verbatim(step.DenyNotFound, "This invitation is not known here.")
	}
	host, log := s.Log()
	host.Effects().Cost += op.CostVerify
	signed := ed25519.Verify(key[:], slices.Concat([]byte(applicationPrefix), log.ID[:], user[:]), a.Bytes("signature"))
	status := x.status(s)
	switch {
	case !signed:
		return kit.Verbatim(step.DenyAppRule, "The signature does not match this invitation.")
	case slices.Contains(x.users, user):
		return kit.Verbatim(step.DenyNoChange, "You have already used this invitation.")
	case status == statusWithdrawn:
		return kit.Verbatim(step.DenyAppRule, "This invitation was withdrawn.")
	case host.Wall().Milliseconds() >= x.expires(s):
		return kit.Verbatim(step.DenyAppRule, "This invitation has expired.")
	case status == statusSpent:
		return kit.Verbatim(step.DenyAppRule, "This invitation has been used up.")
	case status == statusOrphaned:
		return kit.Verbatim(step.DenyAppRule, "Whoever made this invitation can no longer grant its role.")
	case !mayGrant(s, s.Me, levelOf(s, x.id)): // the use would be spent on a grant that is denied
		return kit.Verbatim(step.DenyAppRule, "Only an owner can accept this invitation. Try again when one is online.")
	}
	d.SetGiven(d.Create(useType), a, "key", "user")
	return nil
}

// shownInvitation is an item of view_invitations.
type shownInvitation struct {
	ID      op.Element `cbor:"id"`
	Key     op.Key     `cbor:"key"`
	Level   string     `cbor:"level"`
	Expires int64      `cbor:"expires"`
	Uses    int64      `cbor:"uses"`
	Note    string     `cbor:"note"`
	Creator op.Key     `cbor:"creator"`
	Users   []op.Key   `cbor:"users"`
	Status  string     `cbor:"status"`
}

func (x invitation) shown(s *kit.Space) shownInvitation {
	return shownInvitation{
		ID: x.id, Key: x.key, Level: kit.RoleName(levelOf(s, x.id)), Expires: x.expires(s), Uses: x.uses(s),
		Note: s.Text(x.id, "note"), Creator: s.Creator(x.id), Users: x.users, Status: x.status(s),
	}
}

// viewInvitations lists the newest invitations. Closed ones get only the room that the open ones leave.
func viewInvitations(s *kit.Space, a kit.Args) kit.Object {
	var all []invitation
	if s.Role >= op.Admin {
		all = invitations(s)
	}
	isOpen := kit.Each(all, func(x invitation) bool { return x.status(s) == statusOpen })
	limit := int(cmp.Or(a.Int("limit"), defaultLimit))
	roomForClosed := limit
	for _, open := range isOpen {
		if open {
			roomForClosed--
		}
	}
	var list []any
	for i, x := range slices.Backward(all) {
		if !isOpen[i] {
			roomForClosed--
		}
		if len(list) < limit && (isOpen[i] || roomForClosed >= 0) {
			list = append(list, x.card(s))
		}
	}
	view := kit.Object{"invitations": list}
	if feature.MembershipViews.InSchema(s.Schema()) {
		view["checkpoints"] = s.HasCheckpoints()
	}
	return view
}
