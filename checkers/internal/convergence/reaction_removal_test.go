package convergence

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestReactionRemoval checks that a client that added a reaction is not told that there is none to remove.
func TestReactionRemoval(t *testing.T) {
	for name, c := range map[string]struct {
		fails bool
		then  func(s *checktest.Fixture, deny func(h sim.HostID), take func(h sim.HostID))
	}{
		"denied":               {true, func(_ *checktest.Fixture, deny, _ func(sim.HostID)) { deny(3) }},
		"by another host":      {false, func(_ *checktest.Fixture, deny, _ func(sim.HostID)) { deny(4) }},
		"taken back before":    {false, func(_ *checktest.Fixture, deny, take func(sim.HostID)) { take(3); deny(3) }},
		"taken back elsewhere": {false, func(_ *checktest.Fixture, deny, take func(sim.HostID)) { take(4); deny(3) }},
		"by another life": {false, func(s *checktest.Fixture, deny, _ func(sim.HostID)) {
			deny(3)
			last(convergenceOf(s).History.Requests).Life++
		}},
		"behind a removal that the disk refuses later": {false, func(s *checktest.Fixture, deny, _ func(sim.HostID)) {
			refuseRemoval(s, deny, time.Second)
			deny(3)
		}},
		"after a removal that the disk has refused": {true, func(s *checktest.Fixture, deny, _ func(sim.HostID)) {
			refuseRemoval(s, deny, 0)
			deny(3)
		}},
		"by another person": {false, func(s *checktest.Fixture, deny, _ func(sim.HostID)) {
			s.Ask(3, map[string]any{"do": "sign_in"})
			deny(3)
		}},
		"after its key became a device": {false, func(s *checktest.Fixture, deny, _ func(sim.HostID)) {
			acceptLink(s, 3, step.Accepted)
			deny(3)
		}},
		"after its key failed to become a device": {true, func(s *checktest.Fixture, deny, _ func(sim.HostID)) {
			acceptLink(s, 3, step.Denied)
			deny(3)
		}},
		"after another key became a device": {true, func(s *checktest.Fixture, deny, _ func(sim.HostID)) {
			acceptLink(s, 2, step.Accepted)
			deny(3)
		}},
		"after another user was revoked": {true, func(s *checktest.Fixture, deny, _ func(sim.HostID)) {
			s.Say(1, "revoke", "rights.revoke", optest.Revoke(s.Signers[3]))
			deny(3)
		}},
		"after the addition was invalidated": {false, func(s *checktest.Fixture, deny, _ func(sim.HostID)) {
			s.Heads = []*optest.Op{s.Genesis}
			s.Say(2, "revoke", "rights.revoke", optest.Revoke(s.Signers[2]))
			deny(3)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := checktest.New(t, alone, nil)
			s.Ask(3, map[string]any{"do": "sign_in", "seed": s.Signers[2].Identity.Seed()})
			s.Channel(1)
			w := s.Message(3, "hello")
			ask := func(h sim.HostID, do string) uint64 {
				return s.Ask(h, map[string]any{"do": do, "space": s.Space[:], "message": append(w.ID[:], 0), "emoji": "+1"})
			}
			answer := func(do string, status step.Status, body map[string]any) func(h sim.HostID) {
				return func(h sim.HostID) { s.Reply(h, ask(h, do), status, body) }
			}
			answer("add_reaction", step.Accepted, map[string]any{"op": w.ID[:]})(3)
			c.then(s, answer("remove_reaction", step.Denied, map[string]any{"code": step.DenyNoChange, "why": "no"}), answer("remove_reaction", step.Accepted, map[string]any{"op": w.ID[:]}))
			d := convergenceOf(s)
			d.History.TakeSnapshot(s.Now, s, true)
			d.oracles[d.describe("remove_reaction").App].Finish(apps.NewFacts(d.History, d.shown), sim.End{At: s.Now})
			if failed := firstViolation(d).Property == "convergence/reaction-removal"; failed != c.fails {
				t.Errorf("it fails: %v; %s", failed, d.FirstViolation)
			}
		})
	}
}

// refuseRemoval has host 3 deny a removal after a delay, because it could not be saved.
func refuseRemoval(s *checktest.Fixture, deny func(sim.HostID), delay time.Duration) {
	deny(3)
	r := last(convergenceOf(s).History.Requests)
	r.DenialCode, r.RepliedAt = step.DenyStorage, r.RepliedAt+delay
}

// acceptLink has a host answer a request to become a linked device.
func acceptLink(s *checktest.Fixture, h sim.HostID, status step.Status) {
	id := s.Ask(h, map[string]any{"do": "accept_link", "space": s.Space[:]})
	if status == step.Accepted {
		unseenOffer := &optest.Op{ID: decode.Key{1}}
		s.Sign(h, id, s.Signers[h-1].Write(s.Space, model.AcceptKind, nil, nil, unseenOffer))
	}
	last(convergenceOf(s).History.Requests).FirstStatus = status
}

func last[T any](all []T) T { return all[len(all)-1] }
