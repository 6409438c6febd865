package gone

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// knownDefect returns the defect of a released build that explains why a text is still there, or nil.
func (a *audit) knownDefect(t *text) *truth.KnownGap {
	ground := a.history.Truth
	hosts := ground.HostsOf(a.space.ID)
	if slices.ContainsFunc(t.tokens, a.isInDeletedRoom) {
		return ground.GapAmong(hosts, a.end.View, truth.KeepsDeletedRooms)
	}
	if t.deletion.Kind == "accept_suggestion" {
		if defect := ground.GapAmong(hosts, a.end.View, truth.LinksShowCopies); defect != nil {
			return defect
		}
	}
	for i, token := range t.tokens {
		if a.isMissedErasure(token, t.deletions[i]) {
			return ground.GapAmong(hosts, a.end.View, truth.MissesErasures)
		}
	}
	return nil
}

// isInDeletedRoom reports whether a user has deleted a token's room, and nobody has asked to restore it.
func (a *audit) isInDeletedRoom(token *prose.Token) bool {
	return slices.ContainsFunc(a.ledger.DeletionsOf(token), func(d prose.Deletion) bool {
		return d.Depth == len(token.Places) && !d.Restored
	})
}

// isMissedErasure reports whether a deleted token is one of those that truth.MissesErasures leaves.
func (a *audit) isMissedErasure(token *prose.Token, deletions []deletion) bool {
	o := a.history.Ops[token.Op]
	_, unjustifiedKeeps := a.keepsOf(o)
	isInvalidated := a.invalidatedAt(token) != truth.Forever
	if isInvalidated || a.isOldButPromised(token, deletions) || len(unjustifiedKeeps) > 0 {
		return true
	}
	onlyLeaverLists := func(d deletion) bool {
		return a.leftAfter(token, d) != truth.Forever && a.listedAfter(token, d, 0, a.listedAt) == truth.Forever
	}
	return a.keptUnreadAt(o) == 0 && slices.ContainsFunc(deletions, onlyLeaverLists)
}
