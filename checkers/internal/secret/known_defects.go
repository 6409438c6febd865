package secret

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/holdings"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// knownDefect returns a defect of a text's charter version, or of a release, that explains a leak, or nil.
func (a *audit) knownDefect(t *text, x leak) *truth.KnownGap {
	for _, t := range a.withCopies(t, x.mark) {
		version := a.CharterVersion(t.Request)
		if message, _ := t.Within("message"); message.Creation != nil { // its edits stay in its scope
			version = min(version, a.CharterVersion(message.Creation.Request))
		}
		var gaps []truth.Gap
		for _, g := range defects() {
			known := truth.CharterGap(version, g)
			if known == nil || g == truth.AgentsQuoteToNewcomers && !a.isQuoted(x.mark) {
				continue
			}
			gaps = append(gaps, g)
			circle := a.audiences.Of(t.Token, gaps...)
			if slices.ContainsFunc(x.users, circle.Has) || circle.IsPublic() || circle.HasByzantine && !t.circle.HasByzantine {
				return known
			}
		}
	}
	return a.defectOfQuotedEdit(t, x)
}

// defectOfQuotedEdit returns the defect of a release whose agent has quoted an edit to a reader of the original, or nil.
func (a *audit) defectOfQuotedEdit(t *text, x leak) *truth.KnownGap {
	isReadableOriginal := func(other *text) bool {
		return other != t && other.Element == t.Element && slices.ContainsFunc(x.users, other.circle.Has)
	}
	if !slices.ContainsFunc(a.texts, isReadableOriginal) {
		return nil
	}
	for _, c := range a.copies[x.mark] {
		if !c.isByAgent() {
			continue
		}
		if known := truth.GapIn(a.history.Truth.Host(c.Op.Host), c.Op.Life, truth.QuotesMissedEdits); known != nil {
			return known
		}
	}
	return nil
}

// isQuoted reports whether an agent has written a mark.
func (a *audit) isQuoted(m holdings.Mark) bool {
	return slices.ContainsFunc(a.copies[m], (*copies).isByAgent)
}

func (c *copies) isByAgent() bool { return c.Op != nil && model.OfAgent(c.Op.Request) }
