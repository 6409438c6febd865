package gone

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The hosts of the fixture.
const owner, mia sim.HostID = 1, 3

type fields = map[string]any

// newFixture returns honest hosts that erase nothing, in a space with checkpoints and a retention of a minute.
func newFixture(t *testing.T) *checktest.Fixture {
	const charterKey, votersKey, retentionKey = 3, 7, 8
	voters := model.Voters{Quorum: 1, Members: []model.Voter{{Key: optest.NewSigner("olga").ID(), Addr: uint32(owner)}}}
	genesis := map[int]any{charterKey: []any{0, false, 3}, votersKey: voters, retentionKey: time.Minute.Milliseconds()}
	checkers := func(ground *truth.Truth) []sim.Checker { return []sim.Checker{New(all.NewHistory(ground))} }
	s := checktest.NewWithGenesis(t, checkers, genesis, func(ground *truth.Truth) {
		for i := range ground.Hosts {
			h := &ground.Hosts[i]
			h.Protocol, h.Schema, h.Honest = 6, 6, true
		}
	})
	for i, h := range s.Truth.Hosts {
		s.Ask(sim.HostID(i+1), fields{"do": "sign_in", "seed": h.Seed[:]})
	}
	return s
}

// write plays a request of Mia. Every operation is a plain message, since the checker takes only its text.
func write(s *checktest.Fixture, request fields, text string) *optest.Op {
	mutations := []any{[]any{0, "Message"}, []any{3, 0, "text", text}}
	return s.Publish(mia, s.Ask(mia, request), s.Signers[mia-1].Write(s.Space, "send_message", nil, mutations, s.Heads...))
}

func TestOnlyTheReferenceInvalidatesADeletion(t *testing.T) {
	const text = "the code is #QWERTYUIOP"
	for _, c := range []struct {
		name      string
		isRevoked bool // Mia, concurrently with her deletion
		isExcused bool
	}{
		{"the nodes only claim it", false, false},
		{"a revocation invalidates it", true, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newFixture(t)
			channel := write(s, fields{"do": "create_channel", "name": "plaza"}, "")
			message := write(s, fields{"do": "send_message", "channel": append(channel.ID[:], 0), "text": text}, text)
			deletion := write(s, fields{"do": "delete_message", "message": append(message.ID[:], 0)}, "")
			if c.isRevoked {
				s.Heads = []*optest.Op{message}
				s.Say(owner, "revoke", "rights.revoke", optest.Revoke(s.Signers[mia-1]))
			}
			for _, p := range s.Peers {
				p.Twist[step.InspectVoid] = func([]byte) []byte { return deletion.ID[:] }
			}
			s.Now = time.Hour
			for _, p := range s.Finish()["gone"].Properties {
				if p.ID != "gone/not-stored" {
					continue
				}
				isExcused := len(p.Excused) == 1 && p.Excused[0].Excuse == "gone/invalidated"
				if isViolated := p.Violated > 0; isExcused != c.isExcused || isViolated == c.isExcused {
					t.Errorf("want excused %v and violated %v, got %+v", c.isExcused, !c.isExcused, p)
				}
				return
			}
			t.Fatal("no result for gone/not-stored")
		})
	}
}

// TestTextThatAnotherSpaceAlsoHas deletes a text that its author has also written elsewhere. The hosts must erase this space's copy.
func TestTextThatAnotherSpaceAlsoHas(t *testing.T) {
	const text = "the code is #QWERTYUIOP"
	for _, isErased := range []bool{false, true} {
		s := newFixture(t)
		channel := write(s, fields{"do": "create_channel", "name": "plaza"}, "")
		message := write(s, fields{"do": "send_message", "channel": append(channel.ID[:], 0), "text": text}, text)
		write(s, fields{"do": "delete_message", "message": append(message.ID[:], 0)}, "")

		otherSpace, genesis := optest.NewSigner("mia").GenesisWith("another village", nil, nil)
		other := optest.NewSigner("mia").Write(otherSpace, "send_message", nil, []any{[]any{0, "Message"}, []any{3, 0, "text", text}}, genesis)
		s.Requests++
		body := decode.Encode(fields{"do": "send_message", "space": otherSpace[:], "text": text})
		s.Event(mia, sim.OnRequest, &step.Request{ID: s.Requests, Body: body}, nil)
		s.Sign(mia, s.Requests, other)

		s.Now = time.Hour
		pushed := []*optest.Op{message, other}
		if isErased {
			pushed = pushed[1:]
		}
		for _, o := range pushed {
			s.Send(mia, 1, checktest.FrameWriter{Version: 2}.Push(s.Space, 0, o))
		}
		results := s.Finish()["gone"].Properties
		p := results[slices.IndexFunc(results, func(p sim.PropertyResult) bool { return p.ID == "gone/not-sent" })]
		if isViolated := p.Violated > 0; isViolated == isErased {
			t.Errorf("the host sends only the other space's operation: %v; got %+v", isErased, p)
		}
	}
}
