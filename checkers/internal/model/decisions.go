package model

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Decision says when a host validated a request: it then signs an operation, or replies. That is in the step that receives the
// request, except that a write may wait for the commits of the host's earlier writes.
type Decision struct {
	MayWait   bool // it is a write, and its host was committing an operation of its own when it arrived
	Decided   bool
	Waited    bool // it was allowed to wait, and was decided in a later step
	Abandoned bool // it waited, and was denied because another user had signed in
	DecidedAt time.Duration

	FinalDeparture bool // it may also wait for the beacons; see noteDeparture

	Pending    []*Operation // that its host had signed, and neither saved nor given up, when it decided
	Operations []*Operation // all that were signed for it, in order, even if they were never stored
	Signed     *Operation   // the first of them, or nil
	Sequel     *Operation   // the private one that gives a new room its title, or nil

	arrival sim.Key
}

// OwnWrites describes the operations that a host has signed since its boot.
type OwnWrites struct {
	LastSigned sim.Key      // the step
	unsaved    []*Operation // in order; requests share the array
}

// OwnWritesOf returns those of a host's current boot.
func (b *History) OwnWritesOf(h sim.HostID) *OwnWrites {
	if b.ownWrites[h] == nil {
		b.ownWrites[h] = &OwnWrites{}
	}
	return b.ownWrites[h]
}

func (b *History) noteArrival(e *sim.Event, r *Request) {
	isWrite := !r.Traits.ReadOnly && !r.Traits.Remote && !r.Traits.RunsTask && !r.Traits.MayEndDenied
	r.MayWait = isWrite && len(b.OwnWritesOf(e.Host).unsaved) > 0
	r.arrival = e.Key
	b.noteDeparture(r)
}

func (b *History) noteSigned(e *sim.Event, o *Operation) {
	own := b.OwnWritesOf(e.Host)
	own.LastSigned = e.Key
	if r := b.RequestOf(o); r != nil {
		r.decide(e, own)
		r.Operations = append(r.Operations, o)
		r.Signed = r.Operations[0]
		if r.Kind == "create_room" && len(r.Operations) == 2 {
			r.Sequel = o
		}
	}
	o.Pending = own.unsaved
	own.unsaved = append(own.unsaved, o)
}

// settle records that an operation, which may be nil, was saved or given up.
func (w *OwnWrites) settle(o *Operation) {
	if i := slices.Index(w.unsaved, o); i == 0 {
		w.unsaved = w.unsaved[1:]
	} else if i > 0 {
		w.unsaved = slices.Concat(w.unsaved[:i], w.unsaved[i+1:])
	}
}

func (b *History) noteFirstReply(e *sim.Event, r *Request) {
	own := b.OwnWritesOf(e.Host)
	r.decide(e, own)
	own.settle(r.Signed)
	own.settle(r.Sequel)
	if r.Waited && r.Signed == nil {
		r.CommitRefused = false // the commit was another request's
		r.Abandoned = r.DenialCode == step.DenyNotSignedIn && b.SignedIn(e.Host) != r.Identity
	}
}

func (d *Decision) decide(e *sim.Event, own *OwnWrites) {
	if d.Decided {
		return
	}
	d.Decided = true
	d.Pending = own.unsaved
	d.DecidedAt = e.Key.At
	d.Waited = d.MayWait && e.Key != d.arrival
}

// AsDecided returns the request as if it had arrived when its wait ended, since it is validated against the state of that time.
func (r *Request) AsDecided() *Request {
	if !r.Waited {
		return r
	}
	late := *r
	late.At = r.DecidedAt
	return &late
}

// DecidedRequests returns all requests as they were decided, in that order. One that waited may follow later ones of other hosts.
func (b *History) DecidedRequests() []*Request {
	decided := make([]*Request, len(b.Requests))
	for i, r := range b.Requests {
		decided[i] = r.AsDecided()
	}
	slices.SortStableFunc(decided, func(x, y *Request) int { return cmp.Compare(x.At, y.At) })
	return decided
}
