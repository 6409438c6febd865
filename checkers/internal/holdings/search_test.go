package holdings_test

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/hpke"
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/holdings"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const text = "the code is #QWERTYUIOP"

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// sealedMessage returns a space in which host 3 has written the text under a key that host 1 gave to it alone.
func sealedMessage(t *testing.T) (*checktest.Fixture, *optest.Op) {
	none := func(*truth.Truth) []sim.Checker { return nil }
	s := checktest.NewWithGenesis(t, none, map[int]any{4: model.SharedHistory}, nil)
	key, author := sha256.Sum256([]byte("data key")), s.Signers[2]
	epoch := sha256.Sum256(append([]byte("lgos-epoch-1"), key[:]...))
	private := must(hpke.DHKEM(ecdh.X25519()).NewPrivateKey(model.X25519Scalar(decode.Key(author.Identity.Seed()))))
	info, id := slices.Concat([]byte("lgos-envelope-1"), s.Space[:], epoch[:]), author.ID()
	envelope := must(hpke.Seal(private.PublicKey(), hpke.HKDFSHA256(), hpke.AES128GCM(), info, key[:]))
	share := s.Signers[0].Write(s.Space, "keys.share", map[int]any{0: epoch[:], 1: slices.Concat(id[:], envelope), 2: true}, nil, s.Genesis)

	body := decode.Encode(map[int]any{0: "send_message", 1: []any{[]any{0, "Message"}, []any{3, 0, "text", text}}})
	nonce, device := make([]byte, 12), optest.PublicKey(author.Device)
	box := must(cipher.NewGCM(must(aes.NewCipher(key[:])))).Seal(nil, nonce, body, slices.Concat([]byte("lgos-box-1"), s.Space[:], device[:]))
	message := author.Write(s.Space, "sealed", map[int]any{0: epoch[:], 1: nonce, 2: box}, nil, share)
	s.Oracle.Learn(share.Bytes)
	s.Oracle.Learn(message.Bytes)
	return s, message
}

// packOf returns a pack of one operation, whose header is given in full.
func packOf(raw []byte) []byte {
	var fields [][]byte
	if err := decode.NewDecMode(4, 16).Unmarshal(raw, &fields); err != nil {
		panic(err)
	}
	withNames := func(b []byte) []byte {
		out := binary.AppendUvarint(nil, uint64(len(b)))
		for i := 0; i < len(b); i++ {
			out = append(out, b[i])
			if i > 0 && b[i-1] == 0x58 && (b[i] == 32 || b[i] == 33) && i+32 < len(b) {
				out = append(append(out, 0), b[i+1:i+33]...)
				i += 32
			}
		}
		return out
	}
	return slices.Concat([]byte{model.PackMarker, 1}, withNames(fields[1]), []byte{0}, withNames(fields[0]), fields[2])
}

func TestEncryptedTextIsFoundWithItsKey(t *testing.T) {
	s, message := sealedMessage(t)
	search := holdings.NewSearch(s.Oracle)
	canRead := func(h sim.HostID, f holdings.Find) bool {
		return s.Oracle.ExposingShare(s.Oracle.IdentitiesOf(h)[0], f.Key) != nil
	}
	search.Add(text)
	listed := func(b []byte) []byte { return append(binary.AppendUvarint(nil, uint64(len(b))), b...) }
	one, pack := listed(message.Bytes), packOf(message.Bytes)
	for _, c := range []struct {
		place string
		finds []holdings.Find
	}{
		{"a record", search.InRecord(step.Record{Key: "op2/a", Value: message.Bytes})},
		{"a pack", search.InRecord(step.Record{Key: "op/a", Value: pack})},
		{"a record that was set aside", search.InRecord(step.Record{Key: "bad/op/a", Value: pack})},
		{"a push", search.InFrame(checktest.FrameWriter{Version: 2}.Push(s.Space, 0, &optest.Op{Bytes: pack}))},
		{"gossip", search.InFrame(slices.Concat([]byte{3, 128 + 16}, s.Space[:], []byte{1, 5}, one))},
		{"an ask", search.InFrame(slices.Concat([]byte{3, 128 + 32}, s.Space[:], []byte{9, 1}, make([]byte, 34), []byte{1}, one))},
		{"a supply", search.InFrame(slices.Concat([]byte{3, 128 + 35, 9, 0, 0, 1}, one))},
	} {
		if len(c.finds) != 1 || c.finds[0].Op.ID != message.ID {
			t.Errorf("%s: want one find in the message, got %v", c.place, c.finds)
		} else if !canRead(3, c.finds[0]) || canRead(4, c.finds[0]) {
			t.Errorf("%s: want that host 3 can read it and host 4 cannot", c.place)
		}
	}
}

func TestTokenIsFoundAtEveryOffset(t *testing.T) {
	s, _ := sealedMessage(t)
	search := holdings.NewSearch(s.Oracle)
	search.Add(text)
	for offset := range 9 {
		for word, want := range map[string]int{"QWERTYUIOP": 1, "qwertyuiop": 1, "QWERTYUIO": 0, "WERTYUIOP": 0} {
			value := append(bytes.Repeat([]byte{'.'}, offset), word...)
			if got := search.InRecord(step.Record{Key: "cache/state/a", Value: value}); len(got) != want {
				t.Errorf("%q: want %d finds, got %v", value, want, got)
			}
		}
	}
}

func TestMarksOf(t *testing.T) {
	for text, want := range map[string][]holdings.Mark{
		"a #QWERTYUIOP b #ASDFGHJKLZ": {"QWERTYUIOP", "ASDFGHJKLZ"},
		"the new secret":              {"the new secret"},
		"𠀁𠀂𠀃":                         {"𠀁𠀂𠀃"},
		"𠀁𠀂":                          nil,
		"#general":                    nil,
		"submit_assignment":           nil,
	} {
		if got := holdings.MarksOf(text); !slices.Equal(got, want) {
			t.Errorf("%q: want %q, got %q", text, want, got)
		}
	}
}
