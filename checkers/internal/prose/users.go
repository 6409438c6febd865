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
	founders map[decode.Key]int // the roles in the genesis
	promoted map[decode.Key]bool
	changed  map[decode.Key]bool
	departed map[decode.Key]bool
	granted  map[decode.Key]bool
	issued   map[[2]decode.Key]bool    // by issuer and holder: the delegations
	links    map[decode.Key]decode.Key // by device: the user that its first accept_link names, of those not denied
}

func newUsers(founders map[decode.Key]int) Users {
	return Users{
		founders: founders, promoted: map[decode.Key]bool{}, changed: map[decode.Key]bool{}, departed: map[decode.Key]bool{},
		links: map[decode.Key]decode.Key{}, granted: map[decode.Key]bool{}, issued: map[[2]decode.Key]bool{},
	}
}

func (u *Users) add(r *model.Request) {
	_, linked := u.links[r.Identity]
	if r.Kind == "accept_link" && r.FirstStatus != step.Denied && !linked {
		u.links[r.Identity] = r.LinksTo()
	}
	for _, who := range r.Named {
		u.changed[who] = true
		u.granted[who] = u.granted[who] || r.Kind == "grant"
		if r.Kind == "delegate" {
			u.issued[[2]decode.Key{r.Identity, who}] = true
		}
		departs := who == r.Identity && (r.Kind == "revoke" || r.Kind == "demote")
		u.departed[who] = u.departed[who] || departs && r.FirstStatus != step.Denied
		u.promoted[who] = u.promoted[who] || r.Kind == "grant" && r.Role >= model.RoleAdmin
	}
}

// UserOf returns the user whose linked device a key has become, or else the key.
func (u *Users) UserOf(key decode.Key) decode.Key { return cmp.Or(u.links[key], key) }

// userOfRequest returns for whom the next request acts. A grant makes a device a user of its own once it has arrived there, which
// only the operation shows.
func (u *Users) userOfRequest(r *model.Request) decode.Key {
	if u.granted[r.Identity] && r.Signed != nil && r.Signed.Index >= 0 {
		return r.Signed.User
	}
	return u.UserOf(r.Identity)
}

// answersFor reports whether a user has delegated to a key that had no role at the start, and so may change its messages.
func (u *Users) answersFor(user, key decode.Key) bool {
	return u.founders[key] == 0 && u.issued[[2]decode.Key{user, key}]
}

// IsOwner reports whether a user is a founding owner who has never resigned, and whom nobody can therefore remove.
func (u *Users) IsOwner(who decode.Key) bool {
	return u.founders[who] == model.RoleOwner && !u.departed[who]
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
	return u.founders[who] >= model.RoleAdmin || u.promoted[who]
}

// IsSteady reports whether a user has had a role from the start, which no request has changed.
func (u *Users) IsSteady(who decode.Key) bool {
	return u.IsOwner(who) || u.founders[who] > 0 && !u.changed[who]
}
