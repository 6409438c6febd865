package convergence

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// checkStoredOps checks that a replica's operations are well-formed and correctly signed, that their parents are
// present, and that none was invented. Each operation is checked once, at the first replica that has it.
func (c *Checker) checkStoredOps(at time.Duration, k model.Replica) {
	p := c.props.validOperations
	for i := range k.Set.Invalid {
		bad := &k.Set.Invalid[i]
		if c.invalidChecked[bad.ID] {
			continue
		}
		c.invalidChecked[bad.ID] = true
		switch p.Check(); bad.Reason {
		case step.RefuseMalformed, step.RefuseSignature, "missing", "gap":
			p.Fail(report.At(at, k.Host).Ops(bad.ID),
				"host %d stored invalid operation %s: %s: %s", k.Host, decode.ShortID(bad.ID), bad.Reason, bad.Detail)
		default:
			c.checkOrigin(at, k.Host, bad.Op)
		}
	}
	if k.Set.Traced {
		return
	}
	k.Set.Traced = true
	for _, o := range k.Set.Ops {
		if !c.validChecked.Has(o.Number) {
			c.validChecked.Add(o.Number)
			p.Check()
			c.checkOrigin(at, k.Host, o)
		}
	}
}

// checkOrigin checks that an operation stored at host h has a legitimate origin and matches its request.
func (c *Checker) checkOrigin(at time.Duration, h sim.HostID, o *model.Operation) {
	if o.Space == nil || o.ID == o.Space.Genesis {
		return
	}
	r, why := c.traceOrigin(o)
	if c.props.noInventedOperations.Check(); why != "" {
		hosts := []sim.HostID{h}
		if o.Honest {
			hosts = append(hosts, o.Host)
		}
		c.props.noInventedOperations.Fail(report.At(at, hosts...).Ops(o.ID),
			"host %d stored operation %s (%s), but %s", h, o, o.Kind, why)
	}
	if r == nil {
		return
	}
	c.count.requestedOps++
	p := c.props.signedAsRequested
	why, skip := c.catalog.Mismatch(c.History, r, o)
	if skip != "" {
		p.Skip(skip)
	} else if p.Check(); why != "" {
		p.Fail(report.At(at, o.Host, h).Ops(o.ID).Request(r.ID),
			"host %d signed operation %s (%s), stored at host %d, which does not match request %d (%s): %s",
			o.Host, o, o.Kind, h, r.ID, r.Kind, why)
	}
}

// traceOrigin returns the request behind an operation, or why the operation counts as invented. It returns neither for
// a Byzantine author's operation, or for one that a node signs unasked.
func (c *Checker) traceOrigin(o *model.Operation) (r *model.Request, invented string) {
	if o.RefuseReason == step.RefuseCause { // the author's identity is derived from the parents
		return nil, "it depends on an operation that no host may admit"
	}
	// A Byzantine node may make up an identity and give it a role.
	honest, known := c.History.Identities[o.Author]
	if !known && o.Space.HasRole(o.Author, model.RoleGuest, truth.Forever) == model.No {
		return nil, "its author " + decode.ShortID(o.Author) + " is an unknown identity"
	}
	if !honest {
		return nil, ""
	}
	if !o.Honest {
		return nil, "its author is honest and no honest host signed it"
	}
	if c.History.Vocabulary.SchemaOf(o.Kind) > truth.SchemaIn(c.History.Truth.Host(o.Host), o.Life) {
		return nil, fmt.Sprintf("the release of host %d, which signed it, does not know %s", o.Host, o.Kind)
	}
	switch o.Kind {
	case "compute.result", "compute.accept", "compute.extend", "compute.commitment", "compute.close", "compute.reveal", model.EvidenceKind:
		return nil, "" // signed for a task, not for a request
	}
	if c.History.IsPlacementUpkeep(o) || o.KeyShare != nil || o.Kind == model.TimeKind || o.Kind == apps.StayInCall {
		return nil, "" // the node's own duties, which other checkers cover
	}
	if o.Certificate != nil && o.Certificate.Value.Term == 0 && !o.IsUpgrade() {
		return nil, "" // a voter's duty, which the finality checker covers
	}
	if o.Erasure != nil && c.History.RequestOf(o) == nil {
		return nil, "" // a reader's duty; kept and gone check what it lists
	}
	if c.History.RequestOf(o) == nil && rewritesRestoredText(o) {
		return nil, "" // a restorer's duty
	}
	if c.History.RequestOf(o) == nil && (republishesRestoredFile(o) || c.recallsOwnDevices(o) || c.restoresModuleOfLesson(o)) {
		return nil, "" // see unasked_operations.go
	}
	if c.describe(o.Kind).ByService && c.History.Truth.Host(o.Host).Service && c.History.RequestOf(o) == nil {
		return nil, ""
	}
	if r = c.History.RequestOf(o); r == nil && o.Kind == "compute.offer" {
		r = c.latestConsent(o) // a host may repeat its offer
	}
	if r == nil {
		return nil, fmt.Sprintf("host %d signed it for request %d, which it never received", o.Host, o.Request)
	}
	return r, ""
}

// rewritesRestoredText reports whether an operation only writes again what was scheduled for erasure, for a user who has restored
// something. The checker intent verifies that of a document's text.
func rewritesRestoredText(o *model.Operation) bool {
	isRestoration := func(x *model.Operation) bool {
		return x.User == o.User && x.Header.Clock < o.Header.Clock &&
			slices.Contains([]string{model.RestoreKind, "undo_edit", "redo_edit", "restore_blocks"}, x.Kind)
	}
	if o.Kind != model.RestoreKind && o.Kind != "edit_message" || !slices.ContainsFunc(o.Space.Ops, isRestoration) {
		return false
	}
	return !slices.ContainsFunc(o.Changes(), func(c model.Change) bool {
		isSame := func(old model.Change) bool {
			return old.Element == c.Element && old.Name == c.Name && slices.Equal(old.Value, c.Value)
		}
		isOriginal := func(x *model.Operation) bool {
			return x != o && slices.ContainsFunc(x.Changes(), isSame) && x.Schedules() != nil
		}
		isCopy := c.Code == model.SetRegister && (c.Name == "edited" || slices.ContainsFunc(o.Space.Ops, isOriginal))
		return c.Code != model.EditText && !isCopy
	})
}

// latestConsent returns the last consent request for an offer's space that its host received before signing it, or nil.
func (c *Checker) latestConsent(offer *model.Operation) *model.Request {
	for _, r := range slices.Backward(c.History.Requests) {
		if r.Kind == "consent" && r.Host == offer.Host && r.Space == offer.Space.ID && r.At < offer.At {
			return r
		}
	}
	return nil
}

// checkTimestamp compares a new operation's timestamp with its host's wall clock. The comparison is not exact, because
// the event carries one time for the whole step.
func (c *Checker) checkTimestamp(e *sim.Event, o *model.Operation) {
	if !o.Honest {
		return
	}
	p, wall := c.props.accurateTimestamps, time.Duration(o.Header.Wall)*time.Millisecond
	p.Check()
	lag := e.Now.Wall - wall
	if lag < -clockError || lag > clockError && lag > c.maxLag(e) {
		p.Fail(report.On(e, o.Host).Ops(o.ID).Want("%v", e.Now.Wall).Got("%v", wall),
			"host %d gave operation %s (%s) a timestamp that differs from its wall clock", o.Host, o, o.Kind)
	}
}

// maxLag returns how far a timestamp may be behind the wall clock at an event. If a tab freezes or sleeps in the middle of a step,
// the effects of that step carry the time at which it resumes.
func (c *Checker) maxLag(e *sim.Event) time.Duration {
	return c.History.Truth.Clock(e.Host, truth.Scheduled).Deadline(e.Key.At, clockError) - e.Key.At
}
