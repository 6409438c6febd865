package prose

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Users holds what the genesis and the requests say about roles, whether or not those requests took effect.
type Users struct {
	founders map[decode.Key]int // the roles in the genesis
	promoted map[decode.Key]bool
	changed  map[decode.Key]bool
}

func newUsers(founders map[decode.Key]int) Users {
	return Users{founders: founders, promoted: map[decode.Key]bool{}, changed: map[decode.Key]bool{}}
}

func (u *Users) add(r *model.Request) {
	for _, who := range r.Named {
		u.changed[who] = true
		u.promoted[who] = u.promoted[who] || r.Kind == "grant" && r.Role >= model.RoleAdmin
	}
}

// IsOwner reports whether a user is an owner, whom nobody can remove.
func (u *Users) IsOwner(who decode.Key) bool { return u.founders[who] == model.RoleOwner }

// Owner returns one of the owners.
func (u *Users) Owner() decode.Key {
	users := decode.SortedKeys(u.founders)
	return users[max(0, slices.IndexFunc(users, u.IsOwner))]
}

// MayBeAdmin reports whether a user may have been an admin or an owner at some time.
func (u *Users) MayBeAdmin(who decode.Key) bool {
	return u.founders[who] >= model.RoleAdmin || u.promoted[who]
}

// IsSteady reports whether a user has had a role from the start, which no request has changed.
func (u *Users) IsSteady(who decode.Key) bool {
	return u.IsOwner(who) || u.founders[who] > 0 && !u.changed[who]
}
