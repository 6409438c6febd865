package checkers_test

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestSignedIsNotStored(t *testing.T) {
	var h *model.History
	s := checktest.New(t, func(ground *truth.Truth) []sim.Checker {
		h = all.NewHistory(ground)
		return []sim.Checker{recorder{history: h}}
	}, nil)
	write := func() *model.Request {
		id := s.Ask(3, map[string]any{"do": "graph_create", "type": "note"})
		s.Sign(3, id, s.Signers[2].Write(s.Space, "graph.edit", nil, []any{[]any{0, "note"}}, s.Heads...))
		return h.RequestByID[model.RequestID{Host: 3, ID: id}]
	}
	first, second := write(), write()
	o := first.Signed
	if !o.Resolved || o.Stored() || h.HasApplied(3, o) {
		t.Errorf("once signed: resolved %t, stored %t, applied %t; want only the first", o.Resolved, o.Stored(), h.HasApplied(3, o))
	}
	s.Note(3, step.Note{Kind: step.NoteSaved, Op: o.ID})
	if stored := o.Space.StoredOps()[1:]; !slices.Equal(stored, first.Operations) {
		t.Errorf("stored after the genesis: %v, want %v", stored, first.Operations)
	}
	if third := write(); !slices.Equal(second.Pending, first.Operations) || !slices.Equal(third.Pending, second.Operations) {
		t.Errorf("pending: %v and %v, want %v and %v", second.Pending, third.Pending, first.Operations, second.Operations)
	}
}

type recorder struct {
	sim.Checker
	history *model.History
}

func (r recorder) Wants() sim.Kinds     { return r.history.WantedEvents() }
func (r recorder) Observe(e *sim.Event) { r.history.Record(e) }

func TestCheckersShareConnections(t *testing.T) {
	conns := model.NewConnections(&truth.Truth{Hosts: make([]truth.Host, 3)})
	for i, c := range []struct {
		event            sim.Event
		all, open, ended int
	}{
		{sim.Event{Kind: sim.OnDial, Effect: &step.Dial{Conn: 2, Peer: sim.AddrOf(2)}}, 1, 0, 0},
		{sim.Event{Kind: sim.OnConnUp, Input: &step.ConnUp{Conn: 1, Peer: sim.AddrOf(3)}}, 2, 1, 0},
		{sim.Event{Kind: sim.OnConnUp, Input: &step.ConnUp{Conn: 2, Peer: sim.AddrOf(2)}}, 2, 2, 0},
		{sim.Event{Kind: sim.OnClose, Effect: &step.Close{Conn: 1}}, 1, 1, 1},
		{sim.Event{Kind: sim.OnConnDown, Input: &step.ConnDown{Conn: 1}}, 1, 1, 0},
		{sim.Event{Kind: sim.OnCrash}, 0, 0, 1},
	} {
		c.event.Host = 1
		for checker := range 2 {
			ended := conns.Record(&c.event).Ended
			got, want := [3]int{len(conns.All(1)), len(conns.AllOpen(1)), len(ended)}, [3]int{c.all, c.open, c.ended}
			if got != want {
				t.Errorf("event %d, checker %d: all, open and ended are %v, want %v", i, checker, got, want)
			}
		}
	}
}
