package model

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// sayAt is say for an operation that an honest host signs and stores at a time.
func (s *script) sayAt(at time.Duration, line string) *Operation {
	o := s.say(line)
	o.Honest, o.At = true, at
	o.markStored()
	return o
}

func wantAnswer(t *testing.T, about string, got, want Answer) {
	t.Helper()
	if got != want {
		t.Errorf("%s: want answer %v, got %v", about, want, got)
	}
}

func TestEffectByHostAndTime(t *testing.T) {
	s := newScript()
	seen, lost := s.sayAt(1, "seen: mia writes"), s.sayAt(2, "lost: mia writes")
	wantAnswer(t, "without a revocation", s.b.IsValid(lost, 1, truth.Forever), Yes)
	s.sayAt(5, "r: adam revokes mia after seen")
	reply := s.sayAt(6, "reply: max writes after lost")
	reply.Referenced = []*Operation{lost}
	certificate := &Operation{Space: lost.Space, Proves: &Checkpoint{Cut: lost.Space.PastOf(reply)}}
	s.b.certified = map[sim.HostID][]appliedCheckpoint{2: {{certificate, 7, truth.Forever}}}

	wantAnswer(t, "seen by the revoker", s.b.HasEffect(seen, 1, time.Hour), Yes)
	wantAnswer(t, "before the revocation", s.b.HasEffect(lost, 1, 4), Yes)
	wantAnswer(t, "after it", s.b.HasEffect(lost, 1, truth.Forever), Unknown)
	wantAnswer(t, "at a host with a checkpoint", s.b.HasEffect(lost, 2, time.Hour), No)
	wantAnswer(t, "a reply's validity", s.b.IsValid(reply, 1, 6), Yes)
	wantAnswer(t, "a reply's effect", s.b.HasEffect(reply, 1, 6), Unknown)
}

func TestRightToWriteByTime(t *testing.T) {
	s := newScript()
	space := s.sayAt(5, "r: adam revokes mia").Space
	s.sayAt(5, "n: adam grants nina")
	s.say("byzantine: olga revokes ada")
	s.b.RequestByID[RequestID{}] = &Request{Kind: "demote", Space: s.id, Named: []decode.Key{s.signers["max"].ID()}}
	s.b.unresolved = []*Operation{{At: 5}}
	wantAnswer(t, "at a host that lacks the revocation", Applied{space: space}.HasRole(s.signers["mia"].ID(), RoleMember), Yes)
	wantAnswer(t, "at a host that lacks the grant", Applied{space: space}.HasRole(s.signers["nina"].ID(), RoleMember), No)
	for name, want := range map[string][2]Answer{
		"adam": {Yes, Yes}, "gus": {No, No}, "mia": {Yes, Unknown}, "max": {Yes, Unknown}, "nina": {No, Unknown}, "ada": {Unknown, Unknown},
	} {
		wantAnswer(t, name+" before", space.MayWrite(s.signers[name].ID(), 4), want[0])
		wantAnswer(t, name+" after", space.MayWrite(s.signers[name].ID(), 5), want[1])
	}
	nina := s.signers["nina"].ID()
	before := space.MayLoseRights(nina)
	s.say("a: olga revokes adam")
	if before || !space.MayLoseRights(nina) {
		t.Error("want a grant to be in doubt only once its author is revoked")
	}
	space.Quota = 1
	wantAnswer(t, "a member under a quota", space.MayWrite(s.signers["mia"].ID(), 4), Unknown)
	wantAnswer(t, "an owner under a quota", space.MayWrite(s.signers["olga"].ID(), 4), Yes)
}

func TestLinkedDeviceByTime(t *testing.T) {
	device, user := decode.Key{1}, decode.Key{2}
	s := &Space{history: &History{}, acceptances: map[decode.Key][]*RightsOp{device: {{Op: &Operation{Honest: true, At: 5}, LinksTo: user}}}}
	wantAnswer(t, "for itself, before", s.ActsFor(device, device, 4), Yes)
	wantAnswer(t, "for the user, before", s.ActsFor(device, user, 4), No)
	wantAnswer(t, "for the user, after", s.ActsFor(device, user, 5), Unknown)
	wantAnswer(t, "the user for the device", s.ActsFor(user, device, 5), No)
}

// A visitor signs in at 2 and again at 3, and the host crashes at 4.
func TestSharedDevice(t *testing.T) {
	nobody, own, visitor := decode.Key{}, decode.Key{1}, decode.Key{2}
	b := NewHistory(&truth.Truth{Hosts: []truth.Host{{Identity: own, Honest: true}}}, Vocabulary{})
	b.beginSession(&sim.Event{Host: 1, Key: sim.Key{At: 2}}, visitor, &Request{FirstStatus: step.Shown})
	b.beginSession(&sim.Event{Host: 1, Key: sim.Key{At: 3}}, visitor, &Request{})
	if !b.SignedInSince(1, visitor, 2) || b.SignedInSince(1, visitor, 1) {
		t.Errorf("want one session from 2 on, got %v", b.Sessions(1))
	}
	b.Record(&sim.Event{Kind: sim.OnCrash, Host: 1, Key: sim.Key{At: 4}})
	for at, want := range map[time.Duration][2]decode.Key{1: {nobody, own}, 3: {visitor, visitor}, 5: {nobody, visitor}} {
		if got := [2]decode.Key{b.SessionAt(1, at).Identity, b.ActorAt(1, at)}; got != want {
			t.Errorf("at %d: want the signed-in identity and the actor %.1x, got %.1x", at, want, got)
		}
	}
}
