// Package trash describes the trash of charter version 3, and checks that nobody destroys the work of others by a deletion.
package trash

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// App describes it.
func App() apps.App {
	return apps.Projection{
		Name: "trash", NewOracle: newOracle,
		Writes: map[string]apps.WriteSpec{
			model.RestoreKind: {
				About: "Takes a deleted element out of the trash, with its parts. Admins may, and its creator unless an admin deleted it. " +
					"Needs release 6 and charter version 3.",
				Meanings: apps.Meanings{"element": "the deleted element"},
				Since:    feature.Trash.Release(), Required: apps.Fields{"element": apps.ElementID},
				Denial: denyRestoration, Effect: restored,
				Says: apps.Mutations(apps.Mutation{model.RemoveValue, apps.Field("element"), model.RestoredProp, true, apps.Anything{}}),
			},
		},
		Views: map[string]apps.ViewSpec{
			"view_trash": {
				About:    "Lists the user's deleted elements, or for an admin all, the last deleted first. Needs release 6.",
				Meanings: apps.Meanings{"limit": "how many elements; 50 by default", "skip": "how many of the first to leave out"},
				Since:    feature.Trash.Release(), Optional: apps.Fields{"limit": apps.IntRange(1, 1000), "skip": apps.IntRange(0, math.MaxInt32)},
				Render: viewTrash,
			},
		},
	}.App()
}

// item is an element in the trash of the scene's user.
type item struct {
	id       apps.ID
	deletion *model.Operation // the first that stands
	until    *int64           // in checkpoint time

	isModerated bool // only an admin may restore it
}

// contents returns the trash of a scene, the last deleted first.
func contents(s *apps.Scene) (all []item) {
	set := s.Graph.Set
	if !set.HasTrash() {
		return nil
	}
	effective, chain := apps.Effective(s.Graph), set.Space.ChainIn(set.Members)
	standing, inherited := model.StandingDeletions(effective), set.Inherited()
	isInherited := func(o *model.Operation) bool { return inherited.Has(o.Index) }
	retracted := set.RetractionsIn(effective)
	for _, o := range slices.Backward(effective) {
		for _, c := range o.Changes() {
			deletions := standing[c.Element]
			if c.Code != model.DeleteElement || len(deletions) == 0 || deletions[0] != o {
				continue
			}
			delete(standing, c.Element)
			x := item{c.Element, o, retainedUntil(set, chain, deletions), isModerated(s, deletions)}
			if isOver(x.until, chain) {
				x.until = extendedByLateWork(s, chain, x)
			}
			expired := isOver(x.until, chain)
			if !expired && retracted[x.id] == nil && !slices.ContainsFunc(deletions, isInherited) && mayRestore(s, x.id) && !hasLeftEarly(s, x.id) {
				all = append(all, x)
			}
		}
	}
	return all
}

// retainedUntil returns the end of the retention after the first checkpoint that covers one of some deletions, or nil.
func retainedUntil(set *model.OpSet, chain model.Chain, deletions []*model.Operation) *int64 {
	var ends []int64
	for _, o := range deletions {
		covering := chain.Covering(o)
		if covering != nil {
			ends = append(ends, int64(covering.TimeMS)+set.Retention().Milliseconds())
		}
	}
	if len(ends) == 0 {
		return nil
	}
	end := slices.Min(ends)
	return &end
}

func mayRestore(s *apps.Scene, e apps.ID) bool {
	return model.GoesToTrash(s.DeletedType(e)) && (s.Role >= model.RoleAdmin || s.History.Ops[apps.CreatorOf(e[:])].User == s.User)
}

// isModerated reports whether the user is no admin, and another has made one of some deletions as an admin.
func isModerated(s *apps.Scene, deletions []*model.Operation) bool {
	return s.Role < model.RoleAdmin && slices.ContainsFunc(deletions, func(o *model.Operation) bool {
		return o.User != s.User && s.Graph.Set.Authz.AuthorRole(o) >= model.RoleAdmin
	})
}

func denyRestoration(s *apps.Scene, f apps.Values) string {
	e := f.Element("element")
	switch found := apps.Where(contents(s), func(x item) bool { return x.id == e }); {
	case len(found) == 0:
		return "its element is not in the user's trash"
	case found[0].isModerated && knowsModeration(s):
		return "an admin has deleted its element"
	case s.IsInDeleted(e) && restoresWholesFirst(s):
		return "its element is a part of something that is deleted"
	}
	return ""
}

func restored(before, after *apps.Scene, f apps.Values, _ *model.Operation) string {
	e := f.Element("element")
	if !after.Is(e, before.DeletedType(e)) {
		return fmt.Sprintf("that leaves %s %.6x %s", before.DeletedType(e), e, after.State(e))
	}
	return ""
}

func viewTrash(s *apps.Scene, f apps.Values) apps.Object {
	all := contents(s)
	var cards []apps.Object
	page := apps.Leading(s, f, all[min(len(all), int(f.Int("skip"))):])
	intact := s.IfNoneDeleted(func(e apps.ID) bool { return slices.ContainsFunc(page, func(x item) bool { return x.id == e }) })
	var texts map[apps.ID]string
	if len(page) > 0 && knowsModeration(s) {
		texts = ownTexts(s)
	}
	for _, x := range page {
		card := apps.Object{
			"element": x.id, "type": s.DeletedType(x.id), "author": s.History.Ops[apps.CreatorOf(x.id[:])].User,
			"deleted_by": x.deletion.User, "time": x.deletion.Header.Wall, "until": x.until,
		}
		if intact != nil {
			card["title"] = intact.Title(x.id)
		}
		if texts != nil {
			card["moderated"], card["own_text"] = x.isModerated, cmp.Or(texts[x.id], "none")
			card["before_upgrade"] = s.History.Ops[apps.CreatorOf(x.id[:])].BeforeUpgrade()
		}
		cards = append(cards, card)
	}
	return apps.Object{"enabled": s.Graph.Set.HasTrash(), "total": len(all), "items": cards}
}
