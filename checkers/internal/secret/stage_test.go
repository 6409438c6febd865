package secret

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The hosts of the fixture. Lara's is honest unless a test says otherwise.
const owner, admin, mia, tom, guest, lara sim.HostID = 1, 2, 3, 4, 5, 6

const secretText = "the code is #QWERTYUIOP"

type fields = map[string]any

// stage plays requests and replies. Every operation is a plain message, since the checker takes only their order and their texts.
type stage struct {
	*checktest.Fixture
	channel, room []byte
}

func newStage(t *testing.T, charterVersion int) *stage {
	const charterKey = 3
	checkers := func(ground *truth.Truth) []sim.Checker { return []sim.Checker{New(all.NewHistory(ground))} }
	s := &stage{Fixture: checktest.NewWithGenesis(t, checkers, map[int]any{charterKey: []any{0, false, charterVersion}}, func(ground *truth.Truth) {
		for i := range ground.Hosts {
			h := &ground.Hosts[i]
			h.Protocol, h.Schema, h.Honest = 6, 6, true
		}
	})}
	for h := owner; h <= lara; h++ {
		s.Ask(h, fields{"do": "sign_in", "seed": s.Truth.Hosts[h-1].Seed[:]})
	}
	return s
}

func (s *stage) key(h sim.HostID) []byte { return s.Truth.Hosts[h-1].Identity[:] }

// write plays a write, and returns its first element. A signer of its own gives it no causal past but the heads.
func (s *stage) write(h sim.HostID, do string, with fields) []byte {
	with["do"] = do
	request, signer := s.Ask(h, with), *s.Signers[owner-1]
	signer.Incarnation, signer.Seq, signer.Prev = 100+request, 0, nil
	mutations := []any{[]any{0, "Message"}}
	for _, field := range []string{"text", "title", "answer", "feedback", "phrase"} {
		if with[field] != nil {
			mutations = append(mutations, []any{3, 0, field, with[field]})
		}
	}
	op := s.Publish(h, request, signer.Write(s.Space, "send_message", nil, mutations, s.Heads...))
	return append(op.ID[:], 0)
}

// concurrently plays two lists of writes of which neither has seen the other. Later ones have seen both.
func (s *stage) concurrently(first, second func()) {
	before := s.Heads
	first()
	var after []*optest.Op
	after, s.Heads = s.Heads, before
	second()
	s.Heads = append(after, s.Heads...)
}

// open has Mia open a room.
func (s *stage) open(kind string, members ...sim.HostID) {
	s.channel = s.write(mia, "create_channel", fields{"name": "room"})
	s.room = s.write(mia, "create_room", fields{"title": "Plans", "kind": kind, "channel": s.channel})
	for _, h := range members {
		s.add(mia, h)
	}
}

func (s *stage) add(by, user sim.HostID) {
	s.write(by, "add_room_member", fields{"room": s.room, "user": s.key(user)})
}

func (s *stage) remove(by, user sim.HostID) {
	s.write(by, "remove_room_member", fields{"room": s.room, "user": s.key(user)})
}

// change plays a change of rights with some further fields, given as names and values in turn.
func (s *stage) change(by sim.HostID, do string, user sim.HostID, more ...any) {
	with := fields{"who": [][]byte{s.key(user)}}
	for i := 0; i < len(more); i += 2 {
		with[more[i].(string)] = more[i+1]
	}
	s.write(by, do, with)
}

func (s *stage) offerLink(user, device sim.HostID) {
	s.change(user, "delegate", device, "role", model.RoleMember, "device", true)
}

func (s *stage) link(user, device sim.HostID) {
	s.offerLink(user, device)
	s.write(device, "accept_link", fields{"user": s.key(user)})
}

// tell has Mia write the secret in her room.
func (s *stage) tell() []byte {
	return s.write(mia, "send_message", fields{"channel": s.channel, "text": secretText})
}

// answer has Mia give the secret as her answer in a course of Tom.
func (s *stage) answer() []byte {
	e := s.write(tom, "create_course", fields{})
	e = s.write(tom, "create_module", fields{"course": e})
	e = s.write(tom, "create_lesson", fields{"module": e})
	e = s.write(tom, "create_assignment", fields{"lesson": e})
	return s.write(mia, "submit_assignment", fields{"assignment": e, "answer": secretText})
}

// turnByzantine makes Lara's host Byzantine.
func (s *stage) turnByzantine() { s.Truth.Hosts[lara-1].Honest = false }

// Inspect gives no views, so that only the replies of a test show anything.
func (s *stage) Inspect(h sim.HostID, query string) []byte {
	if query == model.InspectQuery(step.InspectState, s.Space) || query[:len(step.InspectView)] == step.InspectView {
		return nil
	}
	return s.Fixture.Inspect(h, query)
}

// outcomeOfShowing shows the secret at a host. It returns "fail", the known defect, the reason why it was skipped, or "pass".
func (s *stage) outcomeOfShowing(h sim.HostID) string {
	s.Reply(h, s.Ask(h, fields{"do": "view_hub"}), step.Shown, fields{"text": secretText})
	return s.outcome("secret/not-shown")
}

func (s *stage) outcome(property string) string {
	v := s.Checkers[0].Verdict(sim.End{At: s.Now, View: s})
	for _, k := range v.Known {
		if k.First.Property == property {
			return k.Defect
		}
	}
	outcome := pass
	for _, p := range v.Properties {
		if p.ID == property && p.Violated > 0 {
			return fail
		}
		if p.ID == property && len(p.Excused) > 0 {
			return p.Excused[0].Excuse
		}
		for _, skipped := range p.Skipped {
			if p.ID == property && skipped.Reason != skipNoMark {
				outcome = skipped.Reason
			}
		}
	}
	return outcome
}

const pass, fail = "pass", "fail"
