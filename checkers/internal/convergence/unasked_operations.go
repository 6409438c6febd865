package convergence

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Each function here recognizes an operation that an honest node signs without a request of its own.

// replacesRestoredAttachment reports whether an operation deletes an attachment of its user that was scheduled for erasure, and
// adds one with the same hash. That user must have restored something.
func replacesRestoredAttachment(o *model.Operation) bool {
	isRestoration := func(x *model.Operation) bool {
		return x.Kind == model.RestoreKind && x.User == o.User && x.Header.Clock < o.Header.Clock
	}
	if o.Kind != "add_attachment" || len(o.Changes()) == 0 || !slices.ContainsFunc(o.Space.Ops, isRestoration) {
		return false
	}
	deletion := o.Changes()[len(o.Changes())-1]
	isOriginal := func(x *model.Operation) bool {
		isDeleted := deletion.Code == model.DeleteElement && deletion.Element == model.ElementOf(x, 0)
		isAlike := x.Kind == o.Kind && x.User == o.User
		return isDeleted && isAlike && x.Schedules() != nil && bytes.Equal(hashIn(x), hashIn(o))
	}
	return slices.ContainsFunc(o.Space.Ops, isOriginal)
}

// hashIn returns the encoded hash of the attachment that an operation adds, or nil.
func hashIn(o *model.Operation) []byte {
	for _, c := range o.Changes() {
		if c.Code == model.SetRegister && c.Name == "hash" {
			return c.Value
		}
	}
	return nil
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
