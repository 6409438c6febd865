package builtin

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// acceptLink describes the request by which a key becomes a linked device. The rights decide whether it may.
func acceptLink() apps.Request {
	return apps.Request{
		About: "Makes the requester a linked device of a user who has delegated to it with `device: true`. " +
			"It needs a charter of version 3.",
		Meanings:  apps.Meanings{"user": "the user for whom the requester acts from then on"},
		MinSchema: model.AcceptSchema,
		Schema:    apps.Schema{Required: apps.Fields{"user": apps.Identity}, Strict: true, ExactCase: true},
		Precondition: func(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
			return needsThirdCharter(f.History.SpaceByID[r.Space])
		},
		Writes: func(w *apps.Write) (why, skip string) {
			signed := w.Op.Rights
			if signed == nil || signed.Kind != model.AcceptKind || signed.LinksTo != w.Request.LinksTo() {
				return "it is no acceptance of a link to that user", ""
			}
			return "", ""
		},
	}
}

// needsThirdCharter is the precondition of a request that older charters deny. After an upgrade, a host may have either.
func needsThirdCharter(s *model.Space) (why string, allowed bool) {
	if s.CharterVersion() < 3 {
		return "the space's charter is older than version 3", false
	}
	return "", s.FoundedVersion() >= 3
}

// appointmentPrecondition requires that the users of a grant of the role of owner have roles.
func appointmentPrecondition(s *model.Space, r *model.Request) (why string, allowed bool) {
	why, allowed = needsThirdCharter(s)
	if slices.ContainsFunc(r.Named, func(who decode.Key) bool { return s.HasRole(who, model.RoleGuest, r.At) == model.No }) {
		return "it appoints somebody who never had a role", false
	}
	mayLackRole := func(who decode.Key) bool { return s.HasRole(who, model.RoleGuest, r.At) != model.Yes }
	return why, allowed && !slices.ContainsFunc(r.Named, mayLackRole)
}

// resignationPrecondition requires that a demotion to admin names only its requester, and has no terms.
func resignationPrecondition(s *model.Space, r *model.Request) (why string, allowed bool) {
	if !r.ChangeIn(s).Departs || r.Terms.Narrow() {
		return "only an owner who resigns can be demoted to admin", false
	}
	return needsThirdCharter(s)
}
