package durability_test

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/source/released"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestDenialAfterOneEviction has a host deny a write while it could evict an operation. That is a known defect only of v0.1,
// and only if the refused commit followed an eviction.
func TestDenialAfterOneEviction(t *testing.T) {
	const host = 3
	for _, c := range []struct {
		build         string
		evicts, fails bool
	}{{released.V01, true, false}, {released.V01, false, true}, {released.V02, true, true}} {
		s := checktest.New(t, checkers.All, nil)
		s.Receipts = 0
		evicted, kept := s.Message(1, "evicted"), s.Message(1, "kept")
		s.Commit(host, true, evicted, kept)
		release := truth.ReleaseIn(&s.Truth.Hosts[host-1], 1)
		release.Name, release.Compiled = c.build, true
		s.Truth.Hosts[host-1].Booted = func(uint32) truth.Release { return release }

		request := s.Ask(host, map[string]any{"do": "graph_create", "type": "note"})
		own := s.Signers[host-1].Write(s.Space, "graph.edit", nil, []any{[]any{0, "note"}}, s.Heads...)
		s.Sign(host, request, own)
		if c.evicts {
			s.Note(host, step.Note{Kind: step.NoteEvicted, Op: evicted.ID})
		}
		s.Refuse(host, own)
		s.Reply(host, request, step.Denied, map[string]any{"code": step.DenyStorage, "why": "the disk is full"})

		v := s.Finish()["durability"]
		isDenial := func(x sim.Violation) bool { return x.Property == "durability/room-for-own-writes" }
		if slices.ContainsFunc(v.Violations, isDenial) != c.fails || len(v.Known) > 0 == c.fails {
			t.Errorf("%+v: violations %+v, known %+v", c, v.Violations, v.Known)
		}
	}
}
