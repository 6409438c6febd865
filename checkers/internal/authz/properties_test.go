package authz_test

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// violationCase is one fault in an otherwise correct run, and the first violation that its checker must report.
type violationCase struct {
	name, property string
	host           sim.HostID // the violation's first host
	detail         string     // part of the message, where several rules share the property
	play           func(*checktest.Fixture)
}

func violationCases() []violationCase {
	node := []any{0, "Message"}
	return []violationCase{
		{"equal sets with different invalidated operations", "agreement/same-invalidation", 1, "", func(s *checktest.Fixture) {
			id := s.Message(3, "void at one host only").ID
			s.Peers[1].Twist[step.InspectVoid] = func([]byte) []byte { return id[:] }
		}},
		{"an admitted operation that its device did not sign", "policy/authentic-admission", 1, "(send_message by an unknown device)", func(s *checktest.Fixture) {
			s.Signers[5].Forge = func(_, _, sig *[]byte) { (*sig)[3] ^= 1 }
			s.Everyone(s.ByzantineOp("send_message", nil, node))
		}},
		{"a guest's message", "policy/authorized-admission", 1, "its author is guest", func(s *checktest.Fixture) {
			s.Message(5, "I may not")
		}},
		{"a stranger's message", "policy/authorized-admission", 1, "its author is a stranger", func(s *checktest.Fixture) {
			s.Everyone(optest.NewSigner("nobody").Write(s.Space, "send_message", nil, []any{node}, s.Heads...))
		}},
		{"a member's grant", "policy/authorized-admission", 1, "its author is member in its causal past and changes rights", func(s *checktest.Fixture) {
			s.Everyone(s.ByzantineOp("rights.grant", optest.Grant(model.RoleAdmin, s.Signers[5])))
		}},
		{"an admin who makes admins", "policy/authorized-admission", 1, "its author is admin in its causal past and may not manage", func(s *checktest.Fixture) {
			s.Say(2, "grant", "rights.grant", optest.Grant(model.RoleAdmin, s.Signers[2]))
		}},
		{"an owner who makes owners", "policy/authorized-admission", 1, "its author is owner in its causal past and may not manage", func(s *checktest.Fixture) {
			s.Say(1, "grant", "rights.grant", optest.Grant(model.RoleOwner, s.Signers[2]))
		}},
		{"an admin who revokes the owner", "policy/authorized-admission", 1, "may not manage", func(s *checktest.Fixture) {
			s.Say(2, "revoke", "rights.revoke", optest.Revoke(s.Signers[0]))
		}},
		{"a revoked member's message", "policy/authorized-admission", 1, "its author is a stranger", func(s *checktest.Fixture) {
			s.Say(1, "revoke", "rights.revoke", optest.Revoke(s.Signers[5]))
			s.Everyone(s.ByzantineOp("send_message", nil, node))
		}},
		{"an unknown kind of right", "policy/authorized-admission", 1, "unknown kind of right", func(s *checktest.Fixture) {
			s.Everyone(s.ByzantineOp("rights.bequeath", nil))
		}},
		{"a clock that runs ahead", "policy/consistent-admission", 1, "clock: ", func(s *checktest.Fixture) {
			s.Signers[5].Spoil = func(h map[int]any) { h[7] = 99 }
			s.Everyone(s.ByzantineOp("send_message", nil, node))
		}},
		{"a chain with a hole", "policy/consistent-admission", 1, "chain: ", func(s *checktest.Fixture) {
			s.Everyone(s.ByzantineOp("send_message", nil, node))
			s.Signers[5].Seq++
			s.Everyone(s.ByzantineOp("send_message", nil, node))
		}},
		{"an operation without parents", "policy/consistent-admission", 1, "space: ", func(s *checktest.Fixture) {
			s.Everyone(s.Signers[5].Write(s.Space, "send_message", nil, []any{node}))
		}},
		{"the child of an inadmissible operation", "policy/consistent-admission", 1, "cause: ", func(s *checktest.Fixture) {
			w := s.ByzantineOp("rights.grant", optest.Grant(model.RoleAdmin, s.Signers[5]))
			s.Note(6, step.Note{Kind: step.NoteAuthored, Op: w.ID, Data: w.Bytes})
			s.Everyone(s.ByzantineOp("send_message", nil, node))
		}},
		{"a refusal for no reason", "policy/justified-refusal", 2, "", func(s *checktest.Fixture) {
			w := s.Message(3, "fine")
			s.Note(2, step.Note{Kind: step.NoteRefused, Op: w.ID, Text: step.RefuseRights, Data: w.Bytes})
		}},
		{"a member denied", "policy/justified-denial", 3, "all 1 sets", func(s *checktest.Fixture) {
			s.Reply(3, s.Ask(3, map[string]any{"do": "send_message"}), step.Denied, map[string]any{"code": step.DenyRights, "why": "no"})
		}},
		{"a member denied because the host built a malformed header", "policy/valid-own-headers", 3, "", func(s *checktest.Fixture) {
			s.Reply(3, s.Ask(3, map[string]any{"do": "send_message"}), step.Denied, map[string]any{"code": step.DenyInternal, "why": "malformed: header: none or too many deps"})
		}},
		{"a member denied before a crash", "policy/justified-denial", 3, "member since the genesis", func(s *checktest.Fixture) {
			s.Reply(3, s.Ask(3, map[string]any{"do": "send_message"}), step.Denied, map[string]any{"code": step.DenyRights, "why": "no"})
			s.Event(3, sim.OnCrash, nil, nil)
			s.Boot(3)
		}},
		{"a member denied who was revoked once, and given the right again", "policy/justified-denial", 3, "all 1 sets", func(s *checktest.Fixture) {
			s.Say(2, "revoke", "rights.revoke", optest.Revoke(s.Signers[2]))
			s.Say(2, "grant", "rights.grant", optest.Grant(model.RoleMember, s.Signers[2]))
			s.Sample()
			s.Reply(3, s.Ask(3, map[string]any{"do": "send_message"}), step.Denied, map[string]any{"code": step.DenyRights, "why": "no"})
		}},
		{"an edit of an earlier version by a revoked member", "policy/authorized-acceptance", 4, "all 1 sets", func(s *checktest.Fixture) {
			doc, first := s.Document()
			s.Say(1, "revoke", "rights.revoke", optest.Revoke(s.Signers[3]))
			s.Sample()
			request := s.Ask(4, map[string]any{"do": "edit_text", "version": [][]byte{first.ID[:]}})
			s.Publish(4, request, s.Signers[3].Write(s.Space, "text.edit", nil, []any{checktest.Insertion(doc, first)}, first))
		}},
		{"a revoked member's edit that is accepted after a sample", "policy/authorized-acceptance", 4, "all 1 sets", func(s *checktest.Fixture) {
			doc, first := s.Document()
			s.Say(1, "revoke", "rights.revoke", optest.Revoke(s.Signers[3]))
			s.Sample()
			request := s.Ask(4, map[string]any{"do": "edit_text", "version": [][]byte{first.ID[:]}})
			s.Sample()
			s.Publish(4, request, s.Signers[3].Write(s.Space, "text.edit", nil, []any{checktest.Insertion(doc, first)}, first))
		}},
		{"a member denied between two grants of that role", "policy/justified-denial", 5, "all 2 sets", func(s *checktest.Fixture) {
			s.Say(2, "grant", "rights.grant", optest.Grant(model.RoleMember, s.Signers[4]))
			s.Sample()
			s.Reply(5, s.Ask(5, map[string]any{"do": "send_message"}), step.Denied, map[string]any{"code": step.DenyRights, "why": "no"})
			s.Say(1, "grant", "rights.grant", optest.Grant(model.RoleMember, s.Signers[4]))
		}},
		{"an admin denied a grant after regaining the role", "policy/justified-denial", 2, "all 1 sets", func(s *checktest.Fixture) {
			s.Say(1, "revoke", "rights.revoke", optest.Revoke(s.Signers[1]))
			s.Say(1, "grant", "rights.grant", optest.Grant(model.RoleAdmin, s.Signers[1]))
			s.Sample()
			who := s.Signers[4].ID()
			request := s.Ask(2, map[string]any{"do": "grant", "who": [][]byte{who[:]}, "role": model.RoleMember})
			s.Reply(2, request, step.Denied, map[string]any{"code": step.DenyRights, "why": "no"})
		}},
		{"roles that nobody gave", "policy/roles", 2, "(want member, got admin)", func(s *checktest.Fixture) {
			who := s.Signers[2].ID()
			s.Peers[1].Twist[step.InspectRights] = func(b []byte) []byte {
				i := strings.Index(string(b), string(who[:]))
				b[i+32] = model.RoleAdmin
				return b
			}
		}},
		{"an effect that a revoke forbids", "policy/complete-invalidation", 2, "", func(s *checktest.Fixture) {
			before := s.Heads
			s.Say(1, "revoke", "rights.revoke", optest.Revoke(s.Signers[5]))
			late := s.Signers[5].Write(s.Space, "send_message", nil, []any{node}, before...)
			s.Everyone(late)
			s.Peers[1].Twist[step.InspectVoid] = func([]byte) []byte { return []byte{} }
		}},
		{"an invalidation without a reason", "policy/justified-invalidation", 1, "", func(s *checktest.Fixture) {
			id := s.Message(3, "fine").ID
			for _, p := range s.Peers {
				p.Twist[step.InspectVoid] = func([]byte) []byte { return id[:] }
			}
		}},
		{"an honest device that is blamed", "no-framing/honest-not-blamed", 2, "", func(s *checktest.Fixture) {
			d := optest.PublicKey(s.Signers[2].Device)
			s.Message(3, "honest")
			s.Note(2, step.Note{Kind: step.NoteBlamed, Data: d[:]})
		}},
		{"an honest device in the list of the blamed", "no-framing/honest-not-blamed", 2, "", func(s *checktest.Fixture) {
			d := optest.PublicKey(s.Signers[2].Device)
			s.Message(3, "honest")
			s.Peers[1].Blamed = d[:]
		}},
		{"a device blamed that did nothing", "no-framing/proven-blame", 2, "no known operation", func(s *checktest.Fixture) {
			s.Peers[1].Blamed = make([]byte, 32)
		}},
		{"a Byzantine device blamed without a fork", "no-framing/proven-blame", 2, "no fork", func(s *checktest.Fixture) {
			d := optest.PublicKey(s.Signers[5].Device)
			s.Everyone(s.ByzantineOp("send_message", nil, node))
			s.Peers[1].Blamed = d[:]
		}},
		{"a fork that a host does not notice", "evidence/fork-detection", 2, "", func(s *checktest.Fixture) {
			s.Fork()
			s.Peers[1].Twist[step.InspectBlamed] = func([]byte) []byte { return []byte{} }
		}},
		{"a grant of no role", "policy/well-formed-admission", 1, "", func(s *checktest.Fixture) {
			s.Say(1, "grant", "rights.grant", optest.Grant(0, s.Signers[4]))
		}},
		{"a role table that cannot be decoded", "policy/canonical-reports", 2, "roles", func(s *checktest.Fixture) {
			s.Peers[1].Twist[step.InspectRights] = func(b []byte) []byte { return b[:len(b)-1] }
		}},
		{"no list of invalidated operations", "policy/canonical-reports", 2, "invalidated", func(s *checktest.Fixture) {
			s.Peers[1].Twist[step.InspectVoid] = func([]byte) []byte { return nil }
		}},
		{"an operation in the name of the previous user", "policy/signed-in-author", 3, "", func(s *checktest.Fixture) {
			s.Ask(3, map[string]any{"do": "sign_in", "seed": s.Signers[3].Identity.Seed()})
			s.Message(3, "not mine")
		}},
		{"a new device key on the old disk", "policy/stable-device-key", 3, "", func(s *checktest.Fixture) {
			s.Message(3, "old key")
			signer := s.Signers[2]
			signer.Device, signer.Prev, signer.Seq = optest.KeyFromName("new"), nil, 0
			s.Message(3, "new key")
		}},
		{"an operation that one host refuses and others admit", "agreement/same-admission", 2, "", func(s *checktest.Fixture) {
			w := s.Message(3, "fine")
			s.Note(2, step.Note{Kind: step.NoteRefused, Op: w.ID, Text: step.RefuseRights, Data: w.Bytes})
		}},
		{"a fork that takes effect", "evidence/fork-invalidation", 2, "", func(s *checktest.Fixture) {
			s.Fork()
			s.Peers[1].Twist[step.InspectVoid] = func([]byte) []byte { return []byte{} }
		}},
		{"a proof that does not spread", "evidence/proof-delivery", 2, "", func(s *checktest.Fixture) {
			s.Fork()
			s.Forget(s.Heads[1], 2)
		}},
	}
}

// TestViolations plays each fault alone, and checks the property, the host and the time of the first violation.
func TestViolations(t *testing.T) {
	for _, c := range violationCases() {
		t.Run(c.property+"/"+c.name, func(t *testing.T) {
			s := checktest.New(t, checkers.All, nil)
			s.Channel(1)
			c.play(s)
			s.Sample()
			v := s.Finish()[sim.Property{ID: c.property}.Checker()]
			if v.Outcome != sim.Fail {
				t.Fatalf("got %v: %s", v.Outcome, v.Why)
			}
			got := v.Violations[0]
			if got.Property != c.property || got.Hosts[0] != c.host || got.At == 0 || !strings.Contains(v.Why, c.detail) {
				t.Errorf("got hosts %v at %v: %s\nwant host %d and %q", got.Hosts, got.At, v.Why, c.host, c.detail)
			}
		})
	}
}
