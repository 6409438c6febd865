package prose

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Setting is what was fixed about a space before the run.
type Setting struct {
	Space     decode.Key
	Founders  map[decode.Key]int // the roles in the genesis
	Byzantine []decode.Key       // the users whose requests are not known

	Sealed   bool
	Joined   bool // its history is secret
	HasQuota bool
}

// memberships builds the rosters of a space from its requests.
type memberships struct {
	Setting
	order Order

	grants     map[decode.Key][]*model.Request // by whom they name, as the next three
	challenges map[decode.Key][]*model.Request // revocations and demotions
	offers     map[decode.Key][]decode.Key     // the users who offered to link it as their device
	links      map[decode.Key][]*model.Request // its acceptances of such offers

	hasByzantineAdmin bool
	space, owners     roster
}

func newMemberships(s Setting, order Order, requests []*model.Request) *memberships {
	m := &memberships{
		Setting: s, order: order,
		grants: map[decode.Key][]*model.Request{}, challenges: map[decode.Key][]*model.Request{},
		offers: map[decode.Key][]decode.Key{}, links: map[decode.Key][]*model.Request{},
	}
	requests = slices.DeleteFunc(slices.Clone(requests), func(r *model.Request) bool { return r.Space != s.Space || !order.IsSigned(r) })
	m.index(requests)
	m.hasByzantineAdmin = slices.ContainsFunc(s.Byzantine, func(who decode.Key) bool { return m.mayHave(who, model.RoleAdmin) })
	for _, who := range decode.SortedKeys(s.Founders) {
		m.admit(admission{user: who}, s.Founders[who])
	}
	for _, r := range requests {
		for _, who := range r.Named {
			m.add(r, who)
		}
	}
	return m
}

func (m *memberships) index(requests []*model.Request) {
	for _, r := range requests {
		for _, who := range r.Named {
			switch r.Kind {
			case "grant":
				m.grants[who] = append(m.grants[who], r)
			case "revoke", "demote":
				m.challenges[who] = append(m.challenges[who], r)
			case "delegate":
				if r.OffersLink() {
					m.offers[who] = append(m.offers[who], r.Identity)
				}
			}
		}
		if r.Kind == "accept_link" && slices.Contains(m.offers[r.Identity], r.LinksTo()) {
			m.links[r.Identity] = append(m.links[r.Identity], r)
		}
	}
}

// user returns the identity in a request's field "user".
func (w *Write) user() decode.Key { return decode.ToKey(w.fields["user"].Bytes()) }

// namesOf returns an identity and the users for whom it may act as their linked device.
func (m *memberships) namesOf(who decode.Key) []decode.Key {
	names := []decode.Key{who}
	for _, link := range m.links[who] {
		names = append(names, link.LinksTo())
	}
	return names
}

// mayHave reports whether a user may have had at least some role at any time.
func (m *memberships) mayHave(who decode.Key, role int) bool {
	return m.Founders[who] >= role || slices.ContainsFunc(m.grants[who], func(g *model.Request) bool { return g.Role >= role })
}

func (m *memberships) admit(a admission, role int) {
	m.space.admit(a)
	if role == model.RoleOwner {
		m.owners.admit(admission{user: a.user, by: a.by})
	}
}

// add records what a change of rights does to one of those whom it names.
func (m *memberships) add(r *model.Request, who decode.Key) {
	switch {
	case r.Kind == "grant":
		m.admit(admission{user: who, by: r, sponsors: []decode.Key{r.Identity}}, r.Role)
	case r.Kind == "delegate":
		m.space.admit(admission{user: who, by: r, issuer: r.Identity})
	case r.Kind == "recall" && m.stands(r, model.RoleGuest):
		m.space.removals = append(m.space.removals, removal{user: who, by: r, issuer: r.Identity})
	case r.Kind == "demote" && m.isSure(r, who):
		m.owners.removals = append(m.owners.removals, removal{user: who, by: r})
	case r.Kind == "revoke" && m.isSure(r, who):
		m.owners.removals = append(m.owners.removals, removal{user: who, by: r})
		m.space.removals = append(m.space.removals, removal{user: who, by: r, overrules: who != r.Identity, ofSpace: true})
		for _, link := range m.links[who] {
			if m.order.Precedes(link, r) {
				m.space.removals = append(m.space.removals, removal{user: who, by: r, issuer: link.LinksTo()})
			}
		}
	}
}

// isSure reports whether a revocation or demotion of a user must have effect at every node that has it.
func (m *memberships) isSure(r *model.Request, who decode.Key) bool {
	switch {
	case m.mayHave(who, model.RoleOwner):
		return who == r.Identity && m.stands(r, model.RoleOwner) && !m.hasRivalResignation(r)
	case who == r.Identity:
		return m.stands(r, model.RoleGuest)
	case m.mayHave(who, model.RoleAdmin):
		return m.stands(r, model.RoleOwner)
	}
	return m.stands(r, model.RoleAdmin)
}

// hasRivalResignation reports whether another owner may have resigned concurrently, so that one of the two must stay.
func (m *memberships) hasRivalResignation(r *model.Request) bool {
	return slices.ContainsFunc(m.owners.admissions, func(a admission) bool {
		return slices.ContainsFunc(m.challenges[a.user], func(other *model.Request) bool {
			return other != r && other.Identity == a.user && !m.order.Precedes(other, r) && !m.order.Precedes(r, other)
		})
	})
}

// stands reports whether a request's user had some role, and nobody can have taken it away concurrently.
func (m *memberships) stands(r *model.Request, role int) bool {
	return m.standsAgainst(r, role, func(*model.Request) bool { return true })
}

// standsAgainst is stands at a node that has only some of the revocations and demotions.
func (m *memberships) standsAgainst(r *model.Request, role int, has func(*model.Request) bool) bool {
	who := r.Identity
	isOwner := m.Founders[who] == model.RoleOwner
	if slices.Contains(m.Byzantine, who) || !isOwner && (m.hasByzantineAdmin || m.HasQuota) {
		return false
	}
	holdsSince := func(grant *model.Request) bool {
		return !slices.ContainsFunc(m.challenges[who], func(c *model.Request) bool {
			isEarlier := grant != nil && m.order.Precedes(c, grant)
			return c != r && has(c) && !isEarlier && !m.order.Precedes(r, c)
		})
	}
	if m.Founders[who] >= role && holdsSince(nil) {
		return true
	}
	granter := model.RoleAdmin
	if role >= model.RoleAdmin {
		granter = model.RoleOwner
	}
	return slices.ContainsFunc(m.grants[who], func(g *model.Request) bool {
		isEnough := g.Role >= role && !g.Terms.Narrow()
		return isEnough && m.order.Precedes(g, r) && holdsSince(g) && m.standsAgainst(g, granter, has)
	})
}

// mayHaveGone reports whether a user may have lost the right to write at any time.
func (m *memberships) mayHaveGone(who decode.Key) bool {
	return m.Founders[who] < model.RoleMember || len(m.challenges[who]) > 0 || m.hasByzantineAdmin
}

// ofRoom returns the roster of a closed room.
func (m *memberships) ofRoom(room *Room) *roster {
	r, creators := &roster{}, m.namesOf(room.Creator())
	for _, who := range creators {
		r.admit(admission{user: who, by: room.Creation.Request})
	}
	changes := slices.DeleteFunc(slices.Clone(room.requests), func(w *Write) bool { return !m.order.IsSigned(w.Request) })
	isCreators := func(w *Write) bool {
		return slices.ContainsFunc(m.namesOf(w.Identity), func(who decode.Key) bool { return slices.Contains(creators, who) })
	}
	exits := slices.DeleteFunc(slices.Clone(changes), func(w *Write) bool {
		return w.Kind != "remove_room_member" || !slices.Contains(creators, w.user())
	})
	anyMemberAdds := room.Kind() == "team" || len(exits) > 0 || slices.ContainsFunc(creators, m.mayHaveGone)
	for _, w := range changes {
		hasExited := func(exit *Write) bool { return exit != w && !m.order.Precedes(w.Request, exit.Request) }
		switch isOwn := w.user() == w.Identity; {
		case w.Kind == "add_room_member" && (anyMemberAdds || isCreators(w)):
			for _, who := range m.namesOf(w.user()) {
				r.admit(admission{user: who, by: w.Request, sponsors: m.namesOf(w.Identity)})
			}
		case w.Kind != "remove_room_member" || !m.stands(w.Request, model.RoleMember):
		case isOwn || w.Identity == room.Creator() && !slices.ContainsFunc(exits, hasExited) && m.hasStayed(w.Request):
			r.removals = append(r.removals, removal{user: w.user(), by: w.Request, overrules: !isOwn})
		}
	}
	for _, x := range m.space.removals {
		if x.ofSpace && r.ever[x.user] {
			r.removals = append(r.removals, x)
		}
	}
	return r
}

// hasStayed reports whether nobody had asked to remove a request's user from the space before.
func (m *memberships) hasStayed(r *model.Request) bool {
	return !slices.ContainsFunc(m.challenges[r.Identity], func(c *model.Request) bool { return !m.order.Precedes(r, c) })
}
