package rights

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Role is what an identity may do in a space. A higher role may do more.
type Role = op.Role

const (
	None   = op.None   // no access
	Guest  = op.Guest  // stores and reads the space, but cannot write
	Member = op.Member // writes every kind of operation except rights operations
	Admin  = op.Admin  // also grants and revokes up to member, or up to admin if the charter allows delegation
	Owner  = op.Owner  // also grants and revokes up to admin; from op.CharterV3 on appoints owners and may resign
)

// opKind classifies an operation for authorization.
type opKind uint8

const (
	kindWrite    opKind = iota // anything that is not a rights operation
	kindGenesis                // space.create
	kindGrant                  // rights.grant
	kindRevoke                 // rights.revoke
	kindDelegate               // rights.delegate
	kindRecall                 // rights.recall
	kindTime                   // rights.time
	kindEpoch                  // rights.epoch
	kindAccept                 // rights.accept
)

func opKindOf(kind string) opKind {
	return opKind(1 + slices.Index([]string{op.SpaceCreate, op.RightsGrant, op.RightsRevoke, op.RightsDelegate, op.RightsRecall, op.RightsTime, op.RightsEpoch, op.RightsAccept}, kind))
}

// irrevocable reports whether operations of this kind stay valid whatever happens to their author. Otherwise the author
// could revive a right that the operation ended. For the one exception, see former_owners.go.
func (d opKind) irrevocable() bool { return d == kindGenesis || d >= kindRecall }

// requiredRole returns the lowest role that may author an operation of kind d that grants the given role.
func (s *space) requiredRole(d opKind, granted Role) Role {
	switch {
	case d == kindWrite:
		return Member
	case d == kindDelegate && granted == Member && s.charter.Quota != 0: // each delegate gets its own quota
		return Admin
	case d == kindDelegate: // limited by the issuer's rights at the time of use
		return None
	case d == kindGrant && granted > s.maxManagedRole(Admin):
		return Owner
	}
	return Admin
}

// maxManagedRole returns the highest role that an author with the given role may grant, revoke or change in others.
func (s *space) maxManagedRole(author Role) Role {
	switch {
	case author == Owner, author == Admin && s.charter.Delegation:
		return Admin
	case author == Admin:
		return Member
	}
	return None
}
