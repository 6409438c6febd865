package secret

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/holdings"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// putUnexplainedFirst moves the first leak that no known defect explains to the front, so that a defect hides no other leak.
func (a *audit) putUnexplainedFirst(t *text, leaks []leak) {
	i := slices.IndexFunc(leaks, func(x leak) bool { return a.knownDefect(t, x) == nil })
	if i > 0 {
		leaks[0], leaks[i] = leaks[i], leaks[0]
	}
}

// knownDefect returns a defect of a text's charter version, or of a release, that explains a leak, or nil.
func (a *audit) knownDefect(t *text, x leak) *truth.KnownGap {
	for _, t := range a.withCopies(t, x.mark) {
		version := a.CharterVersion(t.Request)
		if message, _ := t.Within("message"); message.Creation != nil { // its edits stay in its scope
			version = min(version, a.CharterVersion(message.Creation.Request))
		}
		var relaxed prose.Relaxations // by all defects so far, since a leak may take several
		for _, d := range []struct {
			gap     truth.Gap
			relaxes *bool
		}{
			{truth.RoomTitlesArePublic, &relaxed.PublicRoomTitles},
			{truth.AnswersArePublic, &relaxed.PublicCoursework},
			{truth.RemovedMembersReturn, &relaxed.WeakRemovals},
			{truth.AgentsQuoteToNewcomers, &relaxed.OpenHistory},
		} {
			known := truth.CharterGap(version, d.gap)
			if known == nil || d.gap == truth.AgentsQuoteToNewcomers && !a.isQuoted(x.mark) {
				continue
			}
			*d.relaxes = true
			circle := a.audiences.Relaxed(t.Token, relaxed)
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
