package authz

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// deniedForRights reports whether the first reply to a request denied it for lack of rights.
func deniedForRights(r *model.Request) bool {
	return r.DenialCode == step.DenyRights
}

// checkDenials runs the checks of denials that need no samples, and so also cover hosts that crashed.
func (p *Policy) checkDenials() {
	for _, r := range p.History.Requests {
		if p.History.Truth.Host(r.Host).Honest {
			p.props.validOwnHeaders.Check()
			if r.DenialCode == step.DenyInternal {
				p.props.validOwnHeaders.Fail(atReply(r),
					"host %d refused the operation that it had built for request %d (%s): %s",
					r.Host, r.ID, r.Kind, r.DenialReason)
			}
		}
		if s := p.History.SpaceByID[r.Space]; deniedForRights(r) && s != nil && len(s.RightsOps) > 0 {
			p.checkFounderDenial(r, s)
		}
	}
}

// isDecidedByRoles reports whether the ranks of the roles alone allow or forbid a request. They do not for the acceptance of a link,
// an appointment or a resignation, whose denials only requestChecker checks.
func isDecidedByRoles(r *model.Request) bool {
	switch r.Kind {
	case "accept_link":
		return false
	case "grant":
		return r.Role != model.RoleOwner
	case "demote":
		return r.Role != model.RoleAdmin
	}
	return true
}

// checkFounderDenial checks that a request was not denied for lack of a right that its user had all along: the genesis
// gave the role, nobody had revoked it, and the request needs no more and counts against no quota. The identities
// whose rights it would change count with the highest role that they had been granted. It counts no case, because
// requestChecker has counted each of these denials.
func (p *Policy) checkFounderDenial(r *model.Request, s *model.Space) {
	identity := cmp.Or(r.Identity, p.History.ActorAt(r.Host, r.At))
	ownRole := model.RoleOwner
	for ownRole > 0 && s.HasRole(identity, ownRole, r.RepliedAt) != model.Yes {
		ownRole--
	}
	hasTerms := r.Terms.Narrow() && r.Kind != "begin_epoch"
	mayLackQuota := r.RightsChange() == nil && s.MayWrite(identity, r.RepliedAt) != model.Yes
	if ownRole < model.RoleMember || hasTerms || mayLackQuota || !isDecidedByRoles(r) {
		return
	}
	if slices.Contains(r.Named, identity) && s.HighestRole(identity, r.RepliedAt) == model.RoleOwner {
		return // it may have become the last owner, who cannot leave
	}
	highestRole := func(id decode.Key) int {
		if id == identity {
			return ownRole
		}
		return s.HighestRole(id, r.RepliedAt)
	}
	if s.DenialReason(&model.Operation{Author: identity}, r.RightsChange(), highestRole) == "" {
		p.props.justifiedDenial.Fail(atReply(r),
			"host %d denied request %d (%s) of %s, which has been %s since the genesis: %s",
			r.Host, r.ID, r.Kind, decode.ShortID(identity), model.RoleName(ownRole), r.DenialReason)
	}
}
