package apps

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Oracle holds the hooks through which the convergence checker runs an application's checks. Any may be nil.
type Oracle struct {
	OnApplied func(h sim.HostID, o *model.Operation, at time.Duration) // o is nil if the history does not know it
	OnCrash   func(h sim.HostID, at time.Duration)
	OnReply   func(e *sim.Event, r *model.Request, reply *step.Reply)  // for the application's own requests
	OnSigned  func(e *sim.Event, r *model.Request, o *model.Operation) // likewise
	OnJob     func(e *sim.Event)                                       // a job of a module starts or ends
	OnCommit  func(e *sim.Event)                                       // a host submits a commit
	OnState   func(*State)                                             // once for each distinct state that is compared with a reference state
	Finish    func(f *Facts, end sim.End)

	OnAnyReply    func(e *sim.Event, r *model.Request, reply *step.Reply)        // for the requests of all applications
	OnAnySigned   func(e *sim.Event, r *model.Request, o *model.Operation)       // likewise
	OnDirectFrame func(e *sim.Event, channel step.Channel, f decode.DirectFrame) // that an honest host sends

	// DiffSubscription says how r.LastView differs from the view of the replica's reference state, or returns "". The
	// text follows "host N ". The checker calls it at samples and at the end, once the view must be current, and reports
	// under Subscriptions. An application whose requests subscribe must set both.
	DiffSubscription func(r *model.Request, g *views.Graph) string
	Subscriptions    *report.Property
}

// State is the canonical state of a replica, with the reference state that it should equal.
type State struct {
	model.Replica
	At        time.Duration
	Got       []byte
	Reference *model.ReferenceState
}

// Env is what an oracle shares with the convergence checker.
type Env struct {
	History  *model.History
	Shown    *Shown
	Removals *int // the removals that were compared with what their hosts knew, for the checker's metric

	// Metric adds a metric to the checker's verdict.
	Metric func(name string, value float64, unit string)
	// CaptureScene records what an event's host has applied of a space. Its result, which may be called in Finish, rebuilds
	// that scene or returns the reason why it cannot.
	CaptureScene func(e *sim.Event, space decode.Key) func() (_ *Scene, skip string)
}

// Reasons for skipping a case that the oracles and the convergence checker share.
const (
	SkipSampled      = "sampling cap"
	SkipRunCut       = "run cut short"
	SkipMaybeVoid    = "operation may be invalidated"
	SkipNoKey        = "no key for the operation"
	SkipByzantine    = "edited by a Byzantine host"
	SkipUnknownOps   = "applied operations not known"
	SkipUndecodable  = "not decodable"
	SkipNotRefreshed = "refresh not yet due"
	SkipEnded        = "the client ended the subscription"
)

// OnRequest starts a violation that concerns a request.
func OnRequest(at time.Duration, r *model.Request) report.Violation {
	return report.At(at, r.Host).Event(r.Event).Request(r.ID)
}

// CreatorOf returns the id of the operation that created an element, with which the element's id begins.
func CreatorOf(element []byte) (op decode.Key) {
	copy(op[:], element)
	return op
}
