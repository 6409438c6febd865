package appuser

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// The higher roles, as requests have them.
const adminRole, ownerRole = 3, 4

// roster has the role of each member, by identity.
type roster map[string]int

func rosterOf(v View) roster {
	roles := roster{}
	for _, m := range v.Maps("members") {
		roles[string(m.Bytes("user"))] = 1 + slices.Index([]string{"guest", "member", "admin", "owner"}, m.Text("role"))
	}
	return roles
}

// pick returns another user whose role is in a range, in which 0 is none.
func (r roster) pick(s *Session, least, most int) (user []byte, found bool) {
	return Pick(s, slices.DeleteFunc(slices.Clone(s.Others), func(user []byte) bool { return r[string(user)] < least || r[string(user)] > most }))
}

// steward changes who may do what, as far as its own role allows.
type steward struct {
	*Focused
	delegates [][]byte // to whom it has delegated during this boot
	epoch     int
}

func rightsActivity(f *Focused) activity {
	u := &steward{Focused: f}
	return activity{move: func(s *Session) { s.Read("view_members", Fields{}, func(v View) { u.move(s, rosterOf(v)) }) }}
}

func (u *steward) move(s *Session, roles roster) {
	switch own := roles[string(s.Me)]; {
	case own == 0:
		u.acceptLink(s)
	case own >= adminRole && s.Rand().IntN(4) > 0:
		u.manage(s, roles, own)
	default:
		u.lend(s, roles, own)
	}
}

// acceptLink lets a user without a role become the device of one who has offered that.
func (u *steward) acceptLink(s *Session) {
	if u.Release < wire.V6 {
		return
	}
	s.Read("view_delegates", Fields{}, func(v View) {
		for _, d := range v.Maps("delegates") {
			if slices.Equal(d.Bytes("user"), s.Me) {
				s.Write("accept_link", Fields{"user": d.Bytes("issuer")}, nil)
				return
			}
		}
	})
}

// manage grants, lowers or revokes a role, or begins an epoch.
func (u *steward) manage(s *Session, roles roster, own int) {
	outsider, hasOutsider := roles.pick(s, 0, 0)
	highest := own - 1
	if s.Rand().IntN(4) == 0 { // which only some charters allow
		highest = own
	}
	member, hasMember := roles.pick(s, guestRole, highest)
	switch kind := u.pickKind(s, "revoke", "grant", "demote", "begin_epoch", "readmit"); {
	case hasOutsider && (!hasMember || s.Rand().IntN(3) > 0):
		u.grant(s, outsider, own)
	case !hasMember || kind == "begin_epoch":
		u.epoch++
		s.Write("begin_epoch", Fields{"epoch": u.epoch}, nil)
	case kind == "grant":
		u.grant(s, member, own)
	case kind == "demote":
		s.Write("demote", u.terms(s, member, 1+s.Rand().IntN(memberRole)), nil)
	case kind == "readmit":
		s.Write("revoke", Fields{"who": [][]byte{member}}, func([]byte) { u.grant(s, member, own) })
	default:
		s.Write("revoke", Fields{"who": [][]byte{member}}, nil)
	}
}

func (u *steward) grant(s *Session, user []byte, own int) {
	role, _ := Pick(s, []int{guestRole, memberRole, memberRole, memberRole, own - 1, own - 1, own})
	s.Write("grant", u.terms(s, user, role), nil)
}

// lend delegates the user's rights, narrows or recalls a delegation, or gives the user's own role up.
func (u *steward) lend(s *Session, roles roster, own int) {
	delegate, hasDelegate := Pick(s, u.delegates)
	other, found := roles.pick(s, 0, guestRole)
	if !found {
		other, found = Pick(s, s.Others)
	}
	role := min(own, memberRole)
	switch kind := u.pickKind(s, "delegate", "link", "narrow", "recall", "leave"); {
	case kind == "leave" && u.Release >= wire.V6 && own >= adminRole && s.Rand().IntN(2) == 0:
		s.Write("demote", Fields{"who": [][]byte{s.Me}, "role": own - 1}, nil)
	case kind == "leave" && u.Release >= wire.V6:
		s.Write("revoke", Fields{"who": [][]byte{s.Me}}, nil)
	case kind == "narrow" && hasDelegate:
		s.Write("narrow", u.terms(s, delegate, 1+s.Rand().IntN(role)), nil)
	case kind == "recall" && hasDelegate:
		s.Write("recall", Fields{"who": [][]byte{delegate}}, nil)
	case found:
		fields := u.terms(s, other, role)
		if kind == "link" && u.Release >= wire.V6 {
			fields = Fields{"who": [][]byte{other}, "role": role, "device": true}
		}
		s.Write("delegate", fields, func([]byte) { u.delegates = append(u.delegates, other) })
	}
}

// terms returns the fields that give a user a role, which may expire or have a policy.
func (u *steward) terms(s *Session, user []byte, role int) Fields {
	fields := Fields{"who": [][]byte{user}, "role": role}
	if role >= adminRole {
		return fields
	}
	switch u.pickKind(s, "no terms", "no terms", "epoch", "policy") {
	case "epoch":
		fields["epoch"] = u.epoch + 1
	case "policy":
		clause, _ := Pick(s, []Fields{
			{"kinds": []string{"send_message", "add_reaction"}, "types": []string{"Message", "in_channel", "in_thread"}},
			{"types": []string{noteType}, "fields": []string{registerProp, setProp, textProp}},
			{"types": []string{noteType}},
		})
		fields["policy"] = []Fields{clause}
	}
	return fields
}
