package model

import (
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
	Signed    *Operation // the first operation for it, even if that was never stored
	Sequel    *Operation // the private one that gives a new room its title, or nil

	arrival sim.Key
}

// OwnWrites describes the operations that a host has signed since its boot.
type OwnWrites struct {
	LastSigned sim.Key // the step
	unsaved    map[*Operation]bool
}

// OwnWritesOf returns those of a host's current boot.
func (b *History) OwnWritesOf(h sim.HostID) *OwnWrites {
	if b.ownWrites[h] == nil {
		b.ownWrites[h] = &OwnWrites{unsaved: map[*Operation]bool{}}
	}
	return b.ownWrites[h]
}

func (b *History) noteArrival(e *sim.Event, r *Request) {
	isWrite := !r.Traits.ReadOnly && !r.Traits.Remote && !r.Traits.RunsTask && !r.Traits.MayEndDenied
	r.MayWait = isWrite && len(b.OwnWritesOf(e.Host).unsaved) > 0
	r.arrival = e.Key
}

func (b *History) noteSigned(e *sim.Event, o *Operation) {
	own := b.OwnWritesOf(e.Host)
	own.LastSigned = e.Key
	own.unsaved[o] = true
	r := b.RequestOf(o)
	switch {
	case r == nil:
	case r.Signed == nil:
		r.Signed = o
		r.decide(e)
		if s := b.SpaceByID[r.Space]; s != nil && (r.Named != nil || r.Kind == "accept_link") {
			s.changes = append(s.changes, r)
		}
	case r.Kind == "create_room" && r.Sequel == nil:
		r.Sequel = o
	}
}

func (b *History) noteFirstReply(e *sim.Event, r *Request) {
	r.decide(e)
	delete(b.OwnWritesOf(e.Host).unsaved, r.Signed)
	delete(b.OwnWritesOf(e.Host).unsaved, r.Sequel)
	if r.Waited && r.Signed == nil {
		r.CommitRefused = false // the commit was another request's
		r.Abandoned = r.DenialCode == step.DenyNotSignedIn && b.SignedIn(e.Host) != r.Identity
	}
}

func (d *Decision) decide(e *sim.Event) {
	if d.Decided {
		return
	}
	d.Decided = true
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
