package trash

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/traits"
)

// Erasure describes the request with which users have their own text erased. The checker gone verifies that it goes.
func Erasure() apps.App {
	return apps.App{
		Name:  "erasure",
		Kinds: map[string]model.Kind{model.ErasureKind: {Schema: feature.Erasure.Release()}},
		Requests: map[string]apps.Request{
			"erase_text": {
				About: "Has every replica erase the user's own deleted text and files in an element and its parts, without waiting for " +
					"the retention. They cannot be restored. Needs a space with checkpoints.",
				Meanings:     apps.Meanings{"element": "a deleted element, or a live one with deleted parts or passages"},
				MinSchema:    feature.Erasure.Release(),
				Schema:       apps.Schema{Required: apps.Fields{"element": apps.ElementID}, Strict: true, ExactCase: true},
				Precondition: erasurePrecondition,
				Writes:       listsOwnText,
			},
		},
	}
}

func erasurePrecondition(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
	if !f.History.SpaceByID[r.Space].HasCheckpoints() {
		return "the space has no checkpoints", false
	}
	return "", false
}

func listsOwnText(w *apps.Write) (why, skip string) {
	list := w.Op.Erasure
	isOthers := func(id model.PayloadID) bool {
		target := w.History.Ops[apps.CreatorOf(id[:])]
		return target == nil || target.User != w.Op.User || int(id[32]) >= len(target.Payloads)
	}
	switch {
	case list == nil || list.Action != model.EraseNow:
		return "it is no list that erases at once", ""
	case slices.ContainsFunc(list.Payloads, isOthers):
		return "it names what is no payload of its user", ""
	}
	return "", ""
}

// hasLeftEarly reports whether a deleted element has left the trash because its text is erased. One in which others may have
// written stays.
func hasLeftEarly(s *apps.Scene, e apps.ID) bool {
	isShared := traits.Of(s.DeletedType(e)).Deletion == traits.SharedTrash
	return !isShared && s.Graph.Set.Erasures().HasLostText(s.History.Ops[apps.CreatorOf(e[:])], e) && !hasTextSinceRestoration(s, e)
}

// hasTextSinceRestoration reports whether a device that restored an element has then given it a text that is not erased.
func hasTextSinceRestoration(s *apps.Scene, e apps.ID) bool {
	if !keepsRestoredText(s) {
		return false
	}
	erasures, hasRestored := s.Graph.Set.Erasures(), map[decode.Key]bool{}
	for _, o := range apps.Effective(s.Graph) {
		for i, hole := range o.Holes {
			id := model.ElementOf(o, i)
			isIntact := erasures.Erased[id] == nil && !erasures.Promised[id]
			if hasRestored[o.Chain.Device] && isIntact && hole.Mutation >= 0 && o.Changes()[hole.Mutation].Element == e {
				return true
			}
		}
		if slices.ContainsFunc(o.Changes(), func(c model.Change) bool { return c.Restores && c.Element == e }) {
			hasRestored[o.Chain.Device] = true
		}
	}
	return false
}
