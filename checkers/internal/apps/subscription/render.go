package subscription

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

func viewAccess(s *apps.Scene, f apps.Values) apps.Object {
	a, space := accessIn(s), settingsOf(s)
	genesis, members := a.space.RightsOps[0], a.members()
	card := apps.Object{
		"id": nullable(space), "title": s.Text(space, "title"), "description": s.Text(space, "description"),
		"epoch": a.authz.LatestEpoch(), "timekeepers": len(genesis.Timekeepers), "sealed": genesis.Secrecy != 0,
	}
	if feature.MembershipViews.InSchema(s.Schema()) {
		card["version"] = s.Graph.Set.CharterVersion()
	}
	return apps.Object{
		"space": card, "me": a.member(s.User), "members": first(s, f, members, a.member), "member_count": len(members),
		"policies": newest(s, f, s.All("Policy"), a.policy), "roles": newest(s, f, s.All("Role"), a.namedRole),
		"plans": newest(s, f, s.All("Plan"), a.plan), "subscriptions": newest(s, f, a.records(), a.subscription),
	}
}

func viewMembers(s *apps.Scene, f apps.Values) apps.Object {
	a := accessIn(s)
	var selected []decode.Key
	for _, user := range a.members() {
		if (!f.Has("user") || user == f.Identity("user")) && (!f.Bool("temporary") || a.confides(user) && a.lastingRole(user) < a.role(user)) {
			selected = append(selected, user)
		}
	}
	return apps.Object{"members": first(s, f, selected[min(len(selected), int(f.Int("offset"))):], a.member), "member_count": len(selected)}
}

func viewPlan(s *apps.Scene, f apps.Values) apps.Object {
	a, plan, view := accessIn(s), f.Element("plan"), apps.Object{"plan": nil, "sales": nil}
	sold := slices.DeleteFunc(a.records(), func(e apps.ID) bool { return !s.Is(plan, "Plan") || planOf(s, e) != plan })
	view["subscriptions"] = newest(s, f, sold, a.subscription)
	if s.Is(plan, "Plan") {
		view["plan"] = a.plan(plan)
	}
	var holders []decode.Key
	revenue := int64(0)
	for _, e := range sold {
		revenue += price(s, e)
		if _, holds := a.recordedGrant(e); holds && !slices.Contains(holders, key(s, e, "holder")) {
			holders = append(holders, key(s, e, "holder"))
		}
	}
	if s.Role >= model.RoleAdmin {
		view["sales"] = apps.Object{"subscribers": len(holders), "periods": len(sold), "revenue": revenue}
	}
	return view
}

func viewDelegates(s *apps.Scene, f apps.Values) apps.Object {
	a := accessIn(s)
	roles := map[[2]decode.Key]int{} // by issuer and user
	for _, user := range a.space.Identities() {
		for _, g := range a.grants(user) {
			pair := [2]decode.Key{g.Op.Author, user}
			if g.Kind == model.DelegateKind {
				roles[pair] = max(roles[pair], g.role)
			}
		}
	}
	var own, others [][2]decode.Key
	byIssuerAndUser := func(x, y [2]decode.Key) int {
		return cmp.Or(bytes.Compare(x[0][:], y[0][:]), bytes.Compare(x[1][:], y[1][:]))
	}
	for _, pair := range slices.SortedFunc(maps.Keys(roles), byIssuerAndUser) {
		if slices.Contains(pair[:], s.User) {
			own = append(own, pair)
		} else if s.Role > model.RoleGuest {
			others = append(others, pair)
		}
	}
	return apps.Object{"delegates": first(s, f, append(own, others...), func(pair [2]decode.Key) apps.Object {
		sole, link, since := true, "none", int64(0)
		for _, g := range a.grants(pair[1]) {
			sole = sole && g.Kind == model.DelegateKind && g.Op.Author == pair[0]
			if g.ToDevice && g.Op.Author == pair[0] {
				link = "offered"
			}
		}
		acceptance := a.authz.Acceptance(pair[1])
		if acceptance != nil {
			link, since = "accepted", acceptance.Op.Header.Wall
		}
		card := apps.Object{"issuer": pair[0], "user": pair[1], "role": apps.RoleName(roles[pair]), "sole": sole}
		if feature.MembershipViews.InSchema(s.Schema()) {
			card["link"], card["since"] = link, since
		}
		return card
	})}
}

func viewNames(s *apps.Scene, f apps.Values) apps.Object {
	named := map[decode.Key]bool{}
	for _, e := range s.All("UserIdentity") {
		named[s.Creator(e)] = true
	}
	var names []apps.Object
	for i, user := range decode.SortedKeys(named) {
		if int64(i) >= f.Int("offset") && int64(len(names)) < cmp.Or(f.Int("limit"), maxNames) {
			names = append(names, apps.Object{"user": user, "name": s.Text(profileOf(s, user), "name")})
		}
	}
	return apps.Object{"names": names, "count": len(named), "founder": s.Graph.Set.Space.RightsOps[0].Op.Author}
}

// members returns the users whom the viewer may see, from the owners down.
func (a access) members() (all []decode.Key) {
	if a.Role == model.RoleGuest {
		return []decode.Key{a.User}
	}
	identities := apps.Where(a.space.Identities(), func(key decode.Key) bool { return a.authz.UserOf(key) == key })
	for role := model.RoleOwner; role >= model.RoleGuest; role-- {
		all = append(all, slices.DeleteFunc(slices.Clone(identities), func(user decode.Key) bool { return a.role(user) != role })...)
	}
	return all
}

// lastingRole returns the role that a user has by grants without an end.
func (a access) lastingRole(user decode.Key) (role int) {
	for _, g := range a.grants(user) {
		if g.Terms.Until == 0 && g.Terms.Epoch == 0 {
			role = max(role, g.role)
		}
	}
	return role
}

func (a access) member(user decode.Key) apps.Object {
	var grants []apps.Object
	for _, g := range a.grants(user) {
		if a.confides(user) && len(grants) < a.Limit(truth.MemberGrants) {
			grants = append(grants, a.grant(g))
		}
	}
	profile := profileOf(a.Scene, user)
	return apps.Object{
		"user": user, "role": apps.RoleName(a.role(user)), "manageable": a.mayRevoke(user), "grants": grants,
		"profile": nullable(profile), "name": a.Text(profile, "name"), "about": a.Text(profile, "about"),
	}
}

func (a access) grant(g grant) apps.Object {
	named, roles := "", a.All("Role")
	if i := slices.IndexFunc(roles, func(e apps.ID) bool { return equal(roleFields(a.Scene, e), g.fields()) }); i >= 0 {
		named = a.Text(roles[i], "name")
	}
	return apps.Object{
		"op": g.Op.ID, "source": map[string]string{"space.create": "genesis", "rights.grant": "grant", model.DelegateKind: "delegation"}[g.Kind],
		"issuer": g.Op.Author, "role": apps.RoleName(g.role), "until": g.Terms.Until, "epoch": g.Terms.Epoch, "policy": g.clauses(), "named": named,
	}
}

func (a access) policy(e apps.ID) apps.Object {
	card := apps.Object{"id": e, "name": a.Text(e, "name"), "clauses": []any{}}
	if clauses := a.Graph.Register(e, "clauses"); checkClauses(clauses) == "" {
		card["clauses"] = clauses
	}
	return card
}

func (a access) namedRole(e apps.ID) apps.Object {
	policy, _ := a.Target(e, "limited_by", "Policy")
	card := apps.Object{
		"id": e, "name": a.Text(e, "name"), "level": levelOf(a.Scene, e), "policy": nullable(policy), "grant": nil,
		"links": a.Links(e), "hints": a.Hints(e),
	}
	if fields := roleFields(a.Scene, e); fields != nil {
		card["grant"] = apps.Exact(fields)
	}
	return card
}

// maxEnd is the latest time or epoch after which a further period is offered.
const maxEnd = 1 << 62

func (a access) plan(e apps.ID) apps.Object {
	ms, epochs := period(a.Scene, e)
	role, _ := a.Target(e, "offers", "Role")
	card := apps.Object{
		"id": e, "name": a.Text(e, "name"), "price": price(a.Scene, e), "currency": a.Text(e, "currency"), "period_ms": ms, "epochs": epochs,
		"role_name": a.Text(role, "name"), "grant": nil, "links": a.Links(e), "hints": a.Hints(e),
	}
	if fields := planFields(a.Scene, e); fields != nil && (ms > 0 || a.authz.LatestEpoch() <= maxEnd) {
		if epochs > 0 {
			fields["epoch"] = a.authz.LatestEpoch() + epochs
		}
		card["grant"] = apps.Exact(fields)
	}
	return card
}

// records returns the subscriptions that the viewer may see, without those that repeat an older one's grant.
func (a access) records() (all []apps.ID) {
	for _, e := range a.Graph.ByHeight(a.All("Subscription")) {
		holder, granted := key(a.Scene, e, "holder"), key(a.Scene, e, "grant")
		repeats := func(older apps.ID) bool {
			return key(a.Scene, older, "grant") == granted && key(a.Scene, older, "holder") == holder
		}
		if a.confides(holder) && !slices.ContainsFunc(all, repeats) {
			all = append(all, e)
		}
	}
	return all
}

func (a access) subscription(e apps.ID) apps.Object {
	s := a.Scene
	holder, plan := key(s, e, "holder"), planOf(s, e)
	card := apps.Object{
		"id": e, "holder": holder, "plan": nullable(plan), "plan_name": s.Text(e, "plan_name"), "price": price(s, e),
		"currency": s.Text(e, "currency"), "status": "ended", "access": nil, "renew": nil,
	}
	g, holds := a.recordedGrant(e)
	if !holds {
		return card
	}
	if card["access"], card["status"] = a.grant(g), "active"; cancelled(s, e) {
		card["status"] = "cancelled"
		return card
	}
	series := slices.DeleteFunc(a.records(), func(x apps.ID) bool { return key(s, x, "holder") != holder || planOf(s, x) != plan })
	field, end := periodOf(s, plan, g)
	if renew := planFields(s, plan); renew != nil && last(series) == e && end > 0 && end <= maxEnd {
		ms, epochs := period(s, plan)
		renew["who"] = []decode.Key{holder}
		renew[field] = end + ms + epochs
		card["renew"] = apps.Exact(renew)
	}
	return card
}

// first renders the first items of a list, up to a view's limit.
func first[T any](s *apps.Scene, f apps.Values, items []T, render func(T) apps.Object) (all []apps.Object) {
	for _, item := range items[:min(len(items), s.PageLength(f, "limit"))] {
		all = append(all, render(item))
	}
	return all
}

func newest(s *apps.Scene, f apps.Values, items []apps.ID, render func(apps.ID) apps.Object) []apps.Object {
	items = slices.Clone(items)
	slices.Reverse(items)
	return first(s, f, items, render)
}

func nullable(e apps.ID) any {
	if e == (apps.ID{}) {
		return nil
	}
	return e
}
