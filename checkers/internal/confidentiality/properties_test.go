package confidentiality_test

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/hpke"
	"crypto/sha256"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// sealedSpace plays a sealed space with one key epoch.
type sealedSpace struct {
	*checktest.Fixture
	key, epoch [32]byte
	canary     []byte
	version    [][]byte // if not nil, write asks for an edit of that version
}

func newSealedSpace(t *testing.T, secrecy int) *sealedSpace {
	s := &sealedSpace{Fixture: checktest.NewWithGenesis(t, checkers.All, map[int]any{4: secrecy}, nil)}
	s.key = sha256.Sum256([]byte("data key"))
	s.epoch = sha256.Sum256(append([]byte("lgos-epoch-1"), s.key[:]...))
	s.canary = []byte("0123456789abcdefghijklmnopqrstuv")
	for i, p := range s.Signers {
		s.Ask(sim.HostID(i+1), map[string]any{"do": "sign_in", "seed": p.Identity.Seed()})
	}
	return s
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// share has host 1 put a key into an envelope for each recipient.
func (s *sealedSpace) share(key [32]byte, recipients ...*optest.Signer) {
	var envelopes [][]byte
	for _, p := range recipients {
		private := must(hpke.DHKEM(ecdh.X25519()).NewPrivateKey(model.X25519Scalar(decode.Key(p.Identity.Seed()))))
		info, id := slices.Concat([]byte("lgos-envelope-1"), s.Space[:], s.epoch[:]), p.ID()
		sealed := must(hpke.Seal(private.PublicKey(), hpke.HKDFSHA256(), hpke.AES128GCM(), info, key[:]))
		envelopes = append(envelopes, slices.Concat(id[:], sealed))
	}
	slices.SortFunc(envelopes, bytes.Compare)
	s.Say(1, "", "keys.share", map[int]any{0: s.epoch[:], 1: slices.Concat(envelopes...), 2: true})
}

// write has host 3 send a message with the canary, sealed with a key and a nonce.
func (s *sealedSpace) write(key [32]byte, nonce byte) {
	text, author := "canary:"+string(s.canary), s.Signers[2]
	fields := map[string]any{"do": "send_message", "text": text}
	if s.version != nil {
		fields["do"], fields["version"] = "edit_text", s.version
	}
	request := s.Ask(3, fields)
	body := decode.Encode(map[int]any{0: "send_message", 1: []any{[]any{0, "Message"}, []any{3, 0, "text", text}}})
	iv, device := bytes.Repeat([]byte{nonce}, 12), optest.PublicKey(author.Device)
	box := must(cipher.NewGCM(must(aes.NewCipher(key[:])))).
		Seal(nil, iv, body, slices.Concat([]byte("lgos-box-1"), s.Space[:], device[:]))
	s.Publish(3, request, author.Write(s.Space, "sealed", map[int]any{0: s.epoch[:], 1: iv, 2: box}, nil, s.Heads...))
}

// show has a host show bytes to its client.
func (s *sealedSpace) show(h sim.HostID, b []byte) {
	s.Reply(h, s.Ask(h, map[string]any{"do": "view_chat"}), step.Shown, map[string]any{"text": b})
}

// TestViolations shares the key with all members, writes one message, and then plays one fault.
func TestViolations(t *testing.T) {
	stranger, wrongKey := optest.NewSigner("stranger"), sha256.Sum256(nil)
	for _, c := range []struct {
		property string     // empty if the run must pass
		host     sim.HostID // the violation's first host; 0 for none
		leftOut  bool       // host 1 does not give the key to the user of host 2
		play     func(*sealedSpace)
	}{
		{play: func(s *sealedSpace) { s.show(2, s.canary) }},
		{property: "no-leak-in-output", host: 2, play: func(s *sealedSpace) { s.Send(2, 1, s.canary) }},
		{property: "no-leak-on-disk", host: 2, play: func(s *sealedSpace) {
			s.Event(2, sim.OnCommit, nil, &step.Commit{Put: []step.Record{{Key: "cache/key", Value: s.key[:]}}})
		}},
		{property: "no-leak-in-shared-memory", host: 3, play: func(s *sealedSpace) {
			s.Truth.Stored = slices.Values([][]byte{s.canary})
		}},
		{property: "no-keys-in-replies", host: 2, play: func(s *sealedSpace) { s.show(2, s.Signers[0].Identity.Seed()) }},
		{property: "shown-to-key-holders", host: 2, play: func(s *sealedSpace) {
			s.Ask(2, map[string]any{"do": "sign_in", "seed": stranger.Identity.Seed()})
			s.show(2, s.canary)
		}},
		{property: "sealed-writes", host: 4, play: func(s *sealedSpace) { s.Message(4, "plaintext") }},
		{property: "unique-nonces", play: func(s *sealedSpace) { s.write(s.key, 1) }},
		{property: "decryptable-writes", host: 3, play: func(s *sealedSpace) { s.write(wrongKey, 2) }},
		{property: "keys-for-members", host: 1, play: func(s *sealedSpace) { s.share(s.key, stranger) }},
		{property: "valid-envelopes", host: 1, play: func(s *sealedSpace) { s.share(wrongKey, s.Signers[1]) }},
		{property: "key-rotation", host: 3, play: func(s *sealedSpace) {
			s.Say(1, "revoke", "rights.revoke", optest.Revoke(s.Signers[3]))
			s.write(s.key, 2)
		}},
		{property: "key-delivery", host: 2, leftOut: true, play: func(*sealedSpace) {}},
	} {
		t.Run(c.property, func(t *testing.T) {
			s := newSealedSpace(t, model.SharedHistory)
			members := slices.Clone(s.Signers)
			if c.leftOut {
				members = slices.Delete(members, 1, 2)
			}
			s.share(s.key, members...)
			s.write(s.key, 1)
			c.play(s)
			v := s.Finish()["confidentiality"]
			if c.property == "" {
				if v.Outcome != sim.Pass {
					t.Errorf("got %v: %s", v.Outcome, v.Why)
				}
				return
			}
			if len(v.Violations) != 1 || v.Violations[0].Property != "confidentiality/"+c.property {
				t.Fatalf("got %v: %s", v.Outcome, v.Why)
			}
			if hosts := append(v.Violations[0].Hosts, 0); hosts[0] != c.host {
				t.Errorf("got hosts %v, want %d first", v.Violations[0].Hosts, c.host)
			}
			if facts := v.Violations[0].Facts; (len(facts) == 1) != (c.property == "key-rotation") {
				t.Errorf("got the facts %v, want the revocation if there is one", facts)
			}
		})
	}
}

// TestEditOfAnEarlierVersion leaves a member out of a write that does not follow its removal and readmission. Only an edit of an
// earlier version may do that, and only if there was a removal.
func TestEditOfAnEarlierVersion(t *testing.T) {
	for _, c := range []struct {
		isEdit, isRemoved bool
		want              sim.Outcome
	}{{true, true, sim.Pass}, {false, true, sim.Fail}, {true, false, sim.Fail}} {
		s := newSealedSpace(t, model.JoinedHistory)
		var rights []*optest.Op
		if c.isRemoved {
			s.Say(2, "revoke", "rights.revoke", optest.Revoke(s.Signers[3]))
			rights = append(rights, s.Say(2, "grant", "rights.grant", optest.Grant(model.RoleMember, s.Signers[3])))
		}
		if c.isEdit {
			s.version = [][]byte{s.Genesis.ID[:]}
		}
		s.Heads = []*optest.Op{s.Genesis}
		s.share(s.key, slices.Delete(slices.Clone(s.Signers), 3, 4)...)
		s.write(s.key, 1)
		s.Heads = append(s.Heads, rights...)
		if v := s.Finish()["confidentiality"]; v.Outcome != c.want {
			t.Errorf("%+v: got %v: %s", c, v.Outcome, v.Why)
		}
	}
}
