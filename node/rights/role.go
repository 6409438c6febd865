package rights

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Role is what an identity may do in a space. Greater is more.
type Role = op.Role

const (
	None   = op.None   // a stranger
	Guest  = op.Guest  // holds and reads the space, writes nothing
	Member = op.Member // every kind of operation but those of rights
	Admin  = op.Admin  // also grants and revokes up to member; up to admin where the charter allows delegation
	Owner  = op.Owner  // also grants and revokes up to admin; named by the genesis alone, for ever
)

// deed is what an operation means to rights.
type deed uint8

const (
	writes    deed = iota // any kind that is not of rights
	founds                // space.create
	grants                // rights.grant
	revokes               // rights.revoke
	delegates             // rights.delegate
	recalls               // rights.recall
	attests               // rights.time
	begins                // rights.epoch
)

func deedOf(kind string) deed {
	return deed(1 + slices.Index([]string{op.SpaceCreate, op.RightsGrant, op.RightsRevoke, op.RightsDelegate, op.RightsRecall, op.RightsTime, op.RightsEpoch}, kind))
}

// firm tells whether a deed stands whatever becomes of its author: else she could bring back to life what it ended.
func (d deed) firm() bool { return d == founds || d >= recalls }

// needs is the least role that a deed asks of its author, given the role that it grants.
func (s *space) needs(d deed, granted Role) Role {
	switch {
	case d == writes:
		return Member
	case d == delegates && granted == Member && s.charter.Quota != 0: // each delegate has a quota of her own
		return Admin
	case d == delegates: // it is worth what its issuer may do when it is used
		return None
	case d == grants && granted > s.reach(Admin):
		return Owner
	}
	return Admin
}

// reach is the highest role that an author of the given role may give, take, or touch in others.
func (s *space) reach(author Role) Role {
	switch {
	case author == Owner, author == Admin && s.charter.Delegation:
		return Admin
	case author == Admin:
		return Member
	}
	return None
}
