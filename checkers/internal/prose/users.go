package prose

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Users holds what the genesis and the requests say about roles, whether or not those requests took effect.
type Users struct {
	founders  map[decode.Key]int              // the roles in the genesis
	byzantine []decode.Key                    // the users whose requests are not known
	changes   map[decode.Key][]*model.Request // of rights, by whom they name
	hasLimits bool                            // somebody asked to end or limit a right
	links     map[decode.Key]decode.Key       // by device: the user that its first accept_link names, of those not denied
}

func newUsers(h *model.History, space *model.Space) Users {
	u := Users{founders: space.RightsOps[0].Roles, changes: map[decode.Key][]*model.Request{}, links: map[decode.Key]decode.Key{}}
	for i := range h.Truth.Hosts {
		if host := &h.Truth.Hosts[i]; !host.Honest && !host.Absent && slices.Contains(host.Spaces, space.ID) {
			u.byzantine = append(u.byzantine, host.Identity)
		}
	}
	return u
}

func (u *Users) add(r *model.Request) {
	_, linked := u.links[r.Identity]
	if r.Kind == "accept_link" && r.FirstStatus != step.Denied && !linked {
		u.links[r.Identity] = r.LinksTo()
	}
	for _, who := range r.Named {
		u.changes[who] = append(u.changes[who], r)
	}
	isLastingGrant := r.Kind == "grant" && r.Terms.Until == 0 && r.Terms.Epoch == 0
	u.hasLimits = u.hasLimits || r.RightsChange() != nil && !isLastingGrant
}

func (u *Users) wasGranted(who decode.Key, role int) bool {
	return slices.ContainsFunc(u.changes[who], func(r *model.Request) bool { return r.Kind == "grant" && r.Role >= role })
}

// UserOf returns the user whose linked device a key has become, or else the key.
func (u *Users) UserOf(key decode.Key) decode.Key { return cmp.Or(u.links[key], key) }

// userOfRequest returns for whom the next request acts. A grant makes a device a user of its own once it has arrived there, which
// only the operation shows.
func (u *Users) userOfRequest(r *model.Request) decode.Key {
	if u.wasGranted(r.Identity, model.RoleGuest) && r.Signed != nil && r.Signed.Index >= 0 {
		return r.Signed.User
	}
	return u.UserOf(r.Identity)
}

// answersFor reports whether a user has delegated to a key that had no role at the start, and so may change its messages.
func (u *Users) answersFor(user, key decode.Key) bool {
	delegates := func(r *model.Request) bool { return r.Kind == "delegate" && r.Identity == user }
	return u.founders[key] == 0 && slices.ContainsFunc(u.changes[key], delegates)
}

// IsOwner reports whether a user is a founding owner who has never resigned, and whom nobody can therefore remove.
func (u *Users) IsOwner(who decode.Key) bool {
	return u.founders[who] == model.RoleOwner && !slices.ContainsFunc(u.changes[who], func(r *model.Request) bool {
		return r.Identity == who && (r.Kind == "revoke" || r.Kind == "demote") && r.FirstStatus != step.Denied
	})
}

// Owner returns one of the founding owners, if possible one who has never resigned.
func (u *Users) Owner() decode.Key {
	users := decode.SortedKeys(u.founders)
	i := slices.IndexFunc(users, u.IsOwner)
	if i < 0 {
		i = slices.IndexFunc(users, func(who decode.Key) bool { return u.founders[who] == model.RoleOwner })
	}
	return users[max(0, i)]
}

// MayBeAdmin reports whether a user may have been an admin or an owner at some time.
func (u *Users) MayBeAdmin(who decode.Key) bool {
	return u.founders[who] >= model.RoleAdmin || u.wasGranted(who, model.RoleAdmin)
}

// IsSteady reports whether a user has had a role from the start, which no request has changed.
func (u *Users) IsSteady(who decode.Key) bool {
	return u.IsOwner(who) || u.founders[who] > 0 && u.changes[who] == nil
}

// Byzantine returns the users of the space's Byzantine hosts.
func (u *Users) Byzantine() []decode.Key { return u.byzantine }

// HasByzantineAdmin reports whether rights may have changed without a known request.
func (u *Users) HasByzantineAdmin() bool { return slices.ContainsFunc(u.byzantine, u.MayBeAdmin) }

// MayHaveLostRight reports whether a user's role is not steady, in a space in which somebody asked to end or limit a right.
func (u *Users) MayHaveLostRight(who decode.Key) bool {
	return u.HasByzantineAdmin() || u.hasLimits && !u.IsSteady(who)
}

// IsAlwaysAdmin reports whether a user is a founding admin or owner for whom MayAlwaysWrite holds.
func (u *Users) IsAlwaysAdmin(who decode.Key) bool {
	return u.founders[who] >= model.RoleAdmin && u.MayAlwaysWrite(who)
}

// MayAlwaysWrite reports whether a user is a founder or was granted a role, and nobody asked to limit or end that.
func (u *Users) MayAlwaysWrite(who decode.Key) bool {
	limits := func(r *model.Request) bool {
		return r.FirstStatus != step.Denied && (r.Kind != "grant" || r.Terms.Narrow())
	}
	admits := func(r *model.Request) bool {
		return r.Role >= model.RoleMember && r.DurableAt > 0 && u.IsOwner(r.Identity)
	}
	hasRole := u.founders[who] >= model.RoleMember || slices.ContainsFunc(u.changes[who], admits)
	return u.IsOwner(who) || hasRole && !u.HasByzantineAdmin() && !slices.ContainsFunc(u.changes[who], limits)
}
