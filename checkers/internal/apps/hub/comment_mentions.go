package hub

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// mentionsInComment reports whether an event made a live link from a live comment of its own author to the user's profile, as a
// mention.
func (a *activity) mentionsInComment(e *event) bool {
	link, profile := a.elements[e.id], a.elements[e.target]
	switch {
	case !feature.CommentMentions.InSchema(a.Schema()) || link == nil || profile == nil:
		return false
	case !a.Is(link.Element, "Reference") || a.labelOf(link) != "mentions":
		return false
	case profile.Code != model.CreateNode || profile.Name != "UserIdentity" || profile.op.User != a.User:
		return false
	}
	return a.Is(e.subject.Element, "Comment") && e.subject.op.User == e.op.User
}

// labelOf returns the label with which a link was made, or "" if the scene's host lacks that payload.
func (a *activity) labelOf(link *element) string {
	held := element{Change: link.Change, op: a.Graph.Set.CopyOf(link.op)}
	return apps.As[string](held.initial("label"))
}
