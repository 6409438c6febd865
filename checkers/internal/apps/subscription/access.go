package subscription

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// access is a scene with the roles of all users.
type access struct {
	*apps.Scene
	space *model.Space
	authz *model.AuthzResult
	role  func(decode.Key) int
}

func accessIn(s *apps.Scene) access {
	set := s.Graph.Set
	return access{s, set.Space, set.Authz, set.Authz.RoleIn(set.Authz.RightsOps)}
}

// grant is a rights operation, and the role that it gives one user now.
type grant struct {
	*model.RightsOp
	role  int
	Terms model.GrantTerms // what demotions have left of the operation's
}

// grants returns those that hold for a user, newest first.
func (a access) grants(user decode.Key) (all []grant) {
	for _, r := range a.space.RightsOps {
		if role := a.authz.RoleBy(r, user, a.role); role > 0 {
			all = append(all, grant{r, role, a.authz.TermsLeft(r, user)})
		}
	}
	slices.SortFunc(all, func(x, y grant) int {
		return -cmp.Or(cmp.Compare(x.Op.Header.Clock, y.Op.Header.Clock), bytes.Compare(x.Op.ID[:], y.Op.ID[:]))
	})
	return all
}

// mayRevoke reports whether the rights would admit the viewer's revocation of a user.
func (a access) mayRevoke(user decode.Key) bool {
	revocation := &model.RightsOp{Kind: "rights.revoke", Named: []decode.Key{user}}
	return a.space.DenialReason(&model.Operation{Author: a.Key}, revocation, a.role) == ""
}

// mayGrant reports whether the rights would admit a user's grant of a level to a stranger.
func (a access) mayGrant(user decode.Key, level string) bool {
	var stranger decode.Key
	grant := &model.RightsOp{Kind: "rights.grant", Named: []decode.Key{stranger}, Roles: map[decode.Key]int{stranger: roleNamed(level)}}
	return a.space.DenialReason(&model.Operation{Author: user}, grant, a.role) == ""
}

// confides reports whether the viewer may see a user's grants and subscriptions.
func (a access) confides(user decode.Key) bool { return user == a.User || a.Role >= model.RoleAdmin }

func (g grant) clauses() (all []apps.Exact) {
	for _, c := range g.Terms.Policy {
		clause := apps.Exact{}
		for i, names := range [][]string{c.Kinds, c.Types, c.Fields} {
			if len(names) > 0 {
				clause[[]string{"kinds", "types", "fields"}[i]] = names
			}
		}
		if apps.ID(c.Under) != (apps.ID{}) {
			clause["under"] = c.Under
		}
		all = append(all, clause)
	}
	return all
}

// fields returns the role and the policy with which a request would make the grant.
func (g grant) fields() apps.Object {
	if len(g.Terms.Policy) == 0 {
		return apps.Object{"role": g.role}
	}
	return apps.Object{"role": g.role, "policy": g.clauses()}
}

// roleFields returns the role and the policy with which a request grants a Role, or nil if it cannot be granted.
func roleFields(s *apps.Scene, e apps.ID) apps.Object {
	level := roleNamed(levelOf(s, e))
	policy, found := s.Target(e, "limited_by", "Policy")
	switch clauses := s.Graph.Register(policy, "clauses"); {
	case !found && !apps.As[bool](s.Graph.Register(e, "limited")):
		return apps.Object{"role": level}
	case found && checkClauses(clauses) == "" && level < model.RoleAdmin:
		return apps.Object{"role": level, "policy": clauses}
	}
	return nil
}

func levelOf(s *apps.Scene, e apps.ID) string { return s.OneOf(e, "level", "guest", "member", "admin") }

func roleNamed(level string) int {
	return map[string]int{"guest": model.RoleGuest, "member": model.RoleMember, "admin": model.RoleAdmin}[level]
}

// planFields is like roleFields for a Plan.
func planFields(s *apps.Scene, plan apps.ID) apps.Object {
	role, found := s.Target(plan, "offers", "Role")
	if ms, epochs := period(s, plan); !found || ms == 0 && epochs == 0 || levelOf(s, role) == "admin" {
		return nil
	}
	return roleFields(s, role)
}

func period(s *apps.Scene, plan apps.ID) (ms, epochs uint64) {
	if ms := s.Int(plan, "period_ms", 0, maxPeriod); ms > 0 {
		return uint64(ms), 0
	}
	return 0, uint64(s.Int(plan, "epochs", 0, maxEpochs))
}

// periodOf returns the field in which a plan's grants end, and its value in one grant.
func periodOf(s *apps.Scene, plan apps.ID, g grant) (field string, end uint64) {
	if ms, _ := period(s, plan); ms > 0 {
		return "until", g.Terms.Until
	}
	return "epoch", g.Terms.Epoch
}

// recordedGrant returns the grant that a Subscription names, if its holder has it.
func (a access) recordedGrant(e apps.ID) (_ grant, holds bool) {
	for _, g := range a.grants(key(a.Scene, e, "holder")) {
		if g.Kind == "rights.grant" && g.Op.ID == key(a.Scene, e, "grant") {
			return g, true
		}
	}
	return grant{}, false
}

func cancelled(s *apps.Scene, e apps.ID) bool {
	for _, c := range s.Sources(e, "cancels", "Cancellation") {
		if s.Creator(c) == key(s, e, "holder") {
			return true
		}
	}
	return apps.As[bool](s.Graph.Register(e, "cancelled"))
}

// profileOf returns a user's newest profile, or zero.
func profileOf(s *apps.Scene, user decode.Key) apps.ID {
	return last(s.Graph.ByTime(slices.DeleteFunc(s.All("UserIdentity"), func(e apps.ID) bool { return s.Creator(e) != user })))
}

// settingsOf returns the space's newest settings, or zero.
func settingsOf(s *apps.Scene) apps.ID { return last(s.Graph.ByTime(s.All("Space"))) }

// planOf returns the live plan of a subscription, or zero.
func planOf(s *apps.Scene, e apps.ID) apps.ID {
	plan, _ := s.Target(e, "subscribes_to", "Plan")
	return plan
}

func key(s *apps.Scene, e apps.ID, prop string) decode.Key {
	return apps.As[decode.Key](s.Graph.Register(e, prop))
}

func price(s *apps.Scene, e apps.ID) int64 { return s.Int(e, "price", 0, maxPrice) }

func last(all []apps.ID) (e apps.ID) {
	if len(all) > 0 {
		e = all[len(all)-1]
	}
	return e
}

func equal(a, b any) bool { return bytes.Equal(apps.EncodeView(a), apps.EncodeView(b)) }
