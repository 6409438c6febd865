package subscription

import (
	"crypto/ed25519"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// invitationSchema is the schema that introduced invitations.
const invitationSchema = 5

// governed returns the vertices of a type that the rules protect. Any writer can create others with an older kind.
func governed(s *apps.Scene, vertexType string) []apps.ID {
	return slices.DeleteFunc(s.Graph.ByHeight(s.All(vertexType)), func(e apps.ID) bool {
		return s.History.Vocabulary.SchemaOf(s.Graph.Creator(e).Kind) < invitationSchema
	})
}

// withKey returns the governed vertices of a type that have an invitation's key, oldest first.
func withKey(s *apps.Scene, vertexType string, k decode.Key) []apps.ID {
	return slices.DeleteFunc(governed(s, vertexType), func(e apps.ID) bool { return key(s, e, "key") != k })
}

// uncommitted returns the fields of the host's writes of a kind that were still on their way to the disk.
func uncommitted(s *apps.Scene, kind string) (all []apps.Values) {
	for _, r := range s.Uncommitted() {
		if r.Kind == kind {
			all = append(all, apps.As[apps.Values](r.Body))
		}
	}
	return all
}

// invitation is what a host knows about a key.
type invitation struct {
	id        apps.ID // the oldest element with the key, or zero
	withdrawn bool
	users     []decode.Key // whose uses count

	applicants  []decode.Key // also those who were refused
	uses        map[decode.Key]*model.Operation
	withdrawals []*model.Operation
}

func (x *invitation) addUser(user decode.Key) {
	if !slices.Contains(x.users, user) {
		x.users = append(x.users, user)
	}
}

// recordedInvitation returns what the graph says of a key.
func recordedInvitation(s *apps.Scene, k decode.Key) (x invitation) {
	for _, e := range slices.Backward(withKey(s, "Invitation", k)) {
		x.id = e
		x.withdrawn = x.withdrawn || apps.As[bool](s.Graph.Register(e, "withdrawn"))
	}
	x.uses = map[decode.Key]*model.Operation{}
	if x.withdrawn {
		x.withdrawals = withdrawalsOf(s, k)
	}
	for _, e := range withKey(s, "InvitationUse", k) {
		x.record(s, key(s, e, "user"), s.Graph.Creator(e))
	}
	return x
}

// knownInvitation adds the requests that the host has signed operations for. It is only for the scene of a write.
func knownInvitation(s *apps.Scene, k decode.Key) invitation {
	x := recordedInvitation(s, k)
	for _, f := range uncommitted(s, "withdraw_invitation") {
		x.withdrawn = x.withdrawn || key(s, f.Element("invitation"), "key") == k
	}
	for _, f := range uncommitted(s, "use_invitation") {
		if f.Identity("key") == k {
			x.addUser(f.Identity("user"))
		}
	}
	return x
}

func (x invitation) status(s *apps.Scene) string {
	switch {
	case x.withdrawn:
		return "withdrawn"
	case int64(len(x.users)) >= s.Int(x.id, "uses", 0, maxUses):
		return "spent"
	case !accessIn(s).mayGrant(s.Creator(x.id), levelOf(s, x.id)):
		return "orphaned"
	}
	return "open"
}

func invitingDenial(s *apps.Scene, f apps.Values) string {
	k := f.Identity("key")
	hasKey := func(other apps.Values) bool { return other.Identity("key") == k }
	switch {
	case len(withKey(s, "Invitation", k)) > 0 || slices.ContainsFunc(uncommitted(s, "create_invitation"), hasKey):
		return "another invitation has its key"
	case !accessIn(s).mayGrant(s.Key, f.Text("level")):
		return "its user may not grant the level"
	}
	return ""
}

func withdrawalDenial(s *apps.Scene, f apps.Values) string {
	e := f.Element("invitation")
	switch {
	case !slices.Contains(governed(s, "Invitation"), e):
		return "it names an ordinary element"
	case knownInvitation(s, key(s, e, "key")).withdrawn:
		return "the invitation is withdrawn already"
	}
	return unlessAdmin(s, f)
}

// useDenial leaves the invitation's terms to breaksTerms.
func useDenial(s *apps.Scene, f apps.Values) string {
	x := knownInvitation(s, f.Identity("key"))
	switch {
	case x.id == apps.ID{}:
		return "no invitation has its key"
	case slices.Contains(x.users, f.Identity("user")):
		return "the user has used the invitation already"
	case !accessIn(s).mayGrant(s.Key, levelOf(s, x.id)):
		return "the host's user may not grant the invitation's level"
	}
	return ""
}

// breaksTerms says why an invitation does not admit an applicant, or returns "".
func breaksTerms(s *apps.Scene, f apps.Values) string {
	k, user, space := f.Identity("key"), f.Identity("user"), s.Graph.Set.Space.ID
	x := knownInvitation(s, k)
	text := slices.Concat([]byte("lgos-invitation-1"), space[:], user[:])
	expires := s.Int(x.id, "expires", 0, maxExpiry)
	switch {
	case !ed25519.Verify(k[:], text, apps.As[[]byte](f["signature"])):
		return fmt.Sprintf("the key of invitation %.6x has not signed for %s in this space", x.id, decode.ShortID(user))
	case x.status(s) != "open":
		return fmt.Sprintf("invitation %.6x was %s", x.id, x.status(s))
	case s.Passed(expires):
		return fmt.Sprintf("invitation %.6x had expired %d ms earlier", x.id, s.Wall.Milliseconds()-expires)
	}
	return ""
}

func viewInvitations(s *apps.Scene, f apps.Values) apps.Object {
	var all, open, closed []invitation // newest first
	for _, e := range slices.Backward(governed(s, "Invitation")) {
		x := recordedInvitation(s, key(s, e, "key"))
		if x.id != e || s.Role < model.RoleAdmin {
			continue
		}
		all = append(all, x)
		if x.status(s) == "open" {
			open = append(open, x)
		} else {
			closed = append(closed, x)
		}
	}
	chosen := slices.Concat(open, closed)[:min(len(all), s.PageLength(f, "limit"))]
	all = slices.DeleteFunc(all, func(x invitation) bool {
		return !slices.ContainsFunc(chosen, func(y invitation) bool { return y.id == x.id })
	})
	view := apps.Object{"invitations": first(s, f, all, func(x invitation) apps.Object {
		card := apps.Object{
			"id": x.id, "key": key(s, x.id, "key"), "level": levelOf(s, x.id), "expires": s.Int(x.id, "expires", 0, maxExpiry),
			"uses": s.Int(x.id, "uses", 0, maxUses), "note": s.Text(x.id, "note"), "creator": s.Creator(x.id),
			"users": x.users, "status": x.status(s),
		}
		if feature.MembershipViews.InSchema(s.Schema()) {
			x.addFinality(s, card)
		}
		return card
	})}
	if feature.MembershipViews.InSchema(s.Schema()) {
		view["checkpoints"] = hasCheckpoints(s)
	}
	return view
}
