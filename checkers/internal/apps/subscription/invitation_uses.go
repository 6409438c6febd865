package subscription

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// hasCheckpoints reports whether the replica's charter names voters.
func hasCheckpoints(s *apps.Scene) bool {
	return feature.Checkpoints.InCharter(s.Graph.Set.CharterVersion()) && s.Graph.Set.Space.HasCheckpoints()
}

// withdrawalsOf returns the effective operations that withdraw an invitation with a key.
func withdrawalsOf(s *apps.Scene, k decode.Key) []*model.Operation {
	elements := withKey(s, "Invitation", k)
	withdraws := func(c model.Change) bool {
		return c.Code == model.SetRegister && c.Name == "withdrawn" && slices.Contains(elements, c.Element)
	}
	return apps.Where(apps.Effective(s.Graph), func(o *model.Operation) bool { return slices.ContainsFunc(o.Changes(), withdraws) })
}

// record takes the next use of an invitation. With checkpoints, it is refused if it is one too many, or if a withdrawal has
// a lower height, or the same without following it.
func (x *invitation) record(s *apps.Scene, user decode.Key, use *model.Operation) {
	if x.uses[user] != nil {
		return
	}
	x.uses[user] = use
	x.applicants = append(x.applicants, user)
	chain := s.Graph.Set.Authz.Chain
	precedes := func(w *model.Operation) bool {
		return chain.Height(use) < chain.Height(w) || w.Space.PastOf(w).Has(use.Index)
	}
	inTime := len(apps.Where(x.withdrawals, precedes)) == len(x.withdrawals) && int64(len(x.users)) < s.Int(x.id, "uses", 0, maxUses)
	if inTime || !hasCheckpoints(s) || use.BeforeUpgrade() {
		x.users = append(x.users, user)
	}
}

// addFinality adds to an invitation's card what node release 6 shows.
func (x invitation) addFinality(s *apps.Scene, card apps.Object) {
	authz := s.Graph.Set.Authz
	isPending := func(user decode.Key) bool { return hasCheckpoints(s) && !authz.IsFinal(x.uses[user]) }
	settled := slices.DeleteFunc(slices.Clone(x.users), isPending)
	isOwed := func(user decode.Key) bool {
		return !x.withdrawn && !slices.ContainsFunc(s.Graph.Set.Space.RightsOps, func(r *model.RightsOp) bool {
			changesRole := (r.Revoke || r.Kind == "rights.grant") && slices.Contains(r.Named, user)
			return changesRole && authz.RightsOps.Has(r.Number) && !x.uses[user].RightsPast.Has(r.Number)
		})
	}
	card["pending"] = apps.Where(x.applicants, isPending)
	card["refused"] = apps.Where(x.applicants, func(user decode.Key) bool { return !slices.Contains(x.users, user) })
	card["admit"] = apps.Where(settled, isOwed)
	isSpent := !x.withdrawn && int64(len(settled)) >= s.Int(x.id, "uses", 0, maxUses)
	card["final"] = hasCheckpoints(s) && (isSpent || slices.ContainsFunc(x.withdrawals, authz.IsFinal))
}

// withinUses checks a view by itself: what it tells an admin to grant is final, and within the invitation's terms.
func withinUses(s *apps.Scene, _ string, _, got apps.Values) string {
	if !hasCheckpoints(s) || !feature.Checkpoints.InCharter(s.Graph.Set.Space.FoundedVersion()) { // the uses from before an upgrade all count
		return ""
	}
	for _, x := range got.Maps("invitations") {
		users := apps.As[[]decode.Key](x["users"])
		if int64(len(users)) > x.Int("uses") {
			return fmt.Sprintf("counted too many users of invitation %.6x (want at most %d, got %d)", x.Element("id"), x.Int("uses"), len(users))
		}
		for _, user := range apps.As[[]decode.Key](x["admit"]) {
			isSettled := slices.Contains(users, user) && !slices.Contains(apps.As[[]decode.Key](x["pending"]), user)
			if !isSettled || x.Text("status") == "withdrawn" {
				return fmt.Sprintf("offered to admit %s by invitation %.6x, which does not allow that for good", decode.ShortID(user), x.Element("id"))
			}
		}
	}
	return ""
}
