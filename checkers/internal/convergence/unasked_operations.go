package convergence

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Each function here recognizes an operation that an honest node signs without a request of its own.

// republishesRestoredFile reports whether an operation gives a new key to a file, an attachment or an image of its user that was
// scheduled for erasure. That user must have restored something.
func republishesRestoredFile(o *model.Operation) bool {
	isRestoration := func(x *model.Operation) bool {
		return x.Kind == model.RestoreKind && x.User == o.User && x.Header.Clock < o.Header.Clock
	}
	return slices.ContainsFunc(o.Space.Ops, isRestoration) && slices.ContainsFunc(o.Space.Ops, o.Republishes)
}

// recallsOwnDevices reports whether an operation recalls only linked devices of a user who has asked its host to leave.
func (c *Checker) recallsOwnDevices(o *model.Operation) bool {
	if o.Kind != model.RecallKind || o.Rights == nil {
		return false
	}
	isDeparture := func(r *model.Request) bool {
		return r.Kind == "revoke" && r.Host == o.Host && r.Space == o.Space.ID && r.At <= o.At && slices.Contains(r.Named, o.Author)
	}
	isStranger := func(key decode.Key) bool { return o.Space.ActsFor(key, o.Author, o.At) == model.No }
	return slices.ContainsFunc(c.History.Requests, isDeparture) && !slices.ContainsFunc(o.Rights.Named, isStranger)
}

// restoresModuleOfLesson reports whether an operation restores a module whose deletions did not know that one of its lessons was
// created or restored.
func (c *Checker) restoresModuleOfLesson(o *model.Operation) bool {
	if o.Kind != model.RestoreKind || len(o.Changes()) != 1 || len(o.Changes()[0].Cancels) == 0 {
		return false
	}
	restoration := o.Changes()[0]
	isInModule := func(x model.Change) bool { return x.Name == "part_of" && x.To == restoration.Element }
	bringsLesson := func(x *model.Operation) bool {
		if x.Kind == model.RestoreKind && len(x.Changes()) > 0 {
			x = c.History.Ops[apps.CreatorOf(x.Changes()[0].Element[:])]
		}
		return x != nil && slices.ContainsFunc(x.Changes(), isInModule)
	}
	isMissed := func(x *model.Operation) bool {
		return !slices.ContainsFunc(restoration.Cancels, func(cancelled decode.ElementID) bool {
			deletion := c.History.Ops[apps.CreatorOf(cancelled[:])]
			return deletion == nil || deletion.Index < 0 || o.Space.PastOf(deletion).Has(x.Index)
		})
	}
	return slices.ContainsFunc(o.Space.Ops, func(x *model.Operation) bool { return x != o && bringsLesson(x) && isMissed(x) })
}
