package subscription

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// In a space with checkpoints, uses count in the order of their heights. One that comes after the last permitted use, or does
// not precede a withdrawal, is refused. Later operations cannot change that once a checkpoint covers the use, so whoever
// waits for it before granting never admits too many, whatever other admins do meanwhile.

// use is the first record that a user has used an invitation.
type use struct {
	user op.Key
	op   op.ID
}

// add takes the next use.
func (x *invitation) add(s *kit.Space, u use) {
	x.records = append(x.records, u)
	if x.comesTooLate(s, u) {
		x.refused = append(x.refused, u.user)
	} else {
		x.users = append(x.users, u.user)
	}
}

func (x *invitation) comesTooLate(s *kit.Space, u use) bool {
	if !s.HasCheckpoints() || s.BeforeUpgrade(u.op) { // its author has granted the role at once
		return false
	}
	beatsUse := func(withdrawal op.ID) bool {
		return s.Height(withdrawal) <= s.Height(u.op) && !s.InPastOf(u.op, withdrawal)
	}
	return int64(len(x.users)) >= x.uses(s) || slices.ContainsFunc(x.withdrawals, beatsUse)
}

// shownWithUses is an item of view_invitations that also says what is final.
type shownWithUses struct {
	shownInvitation
	Final   bool     `cbor:"final"`   // it is withdrawn or spent for good
	Pending []op.Key `cbor:"pending"` // those whose use waits for a checkpoint
	Refused []op.Key `cbor:"refused"`
	Admit   []op.Key `cbor:"admit"` // those who are owed their grant
}

// card returns the item of view_invitations that the node's release shows.
func (x invitation) card(s *kit.Space) any {
	if !feature.MembershipViews.InSchema(s.Schema()) {
		return x.shown(s)
	}
	shown := shownWithUses{shownInvitation: x.shown(s), Refused: x.refused}
	isFinal := func(id op.ID) bool { return s.Height(id) != kit.Uncovered }
	var settled int64
	for _, u := range x.records {
		switch {
		case s.HasCheckpoints() && !isFinal(u.op):
			shown.Pending = append(shown.Pending, u.user)
		case !slices.Contains(x.refused, u.user):
			settled++
			if !x.withdrawn && !s.Roster().NamedSince(u.user, u.op) {
				shown.Admit = append(shown.Admit, u.user)
			}
		}
	}
	shown.Final = s.HasCheckpoints() && settled >= x.uses(s)
	if x.withdrawn {
		shown.Final = slices.ContainsFunc(x.withdrawals, isFinal)
	}
	return shown
}
