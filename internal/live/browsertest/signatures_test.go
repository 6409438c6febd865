package browsertest

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/ed25519test"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestSignatures counts where a tab verifies signatures: at a first visit, at a second, and in a browser without Ed25519.
// In the first two the tab also imports operations with the edge cases of Ed25519. It must refuse exactly those that
// crypto/ed25519 refuses, which its recordings show: every refusal enters the digests that a native replay must match.
func TestSignatures(t *testing.T) {
	const messages = 40
	s := startServer(t)
	newest, admission := fillSpace(t, s, messages)
	vectors, ops := edgeCaseOperations(t, admission)
	input, err := json.Marshal(struct {
		Bundle  []byte
		Vectors []ed25519test.Vector
	}{bundleOf(append([][]byte{admission.Genesis}, ops...)), vectors})
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "edge-cases.json")
	if err := os.WriteFile(file, input, 0o600); err != nil {
		t.Fatal(err)
	}

	folder, stdout := run(t, "signatures.mjs", s.Link(s.MemberToken), newest, strconv.Itoa(messages), file)

	var inChromium []bool
	err = json.Unmarshal(stdout, &inChromium)
	if err != nil || len(inChromium) != len(vectors) {
		t.Fatalf("got %d verdicts of Web Crypto (%v), want %d", len(inChromium), err, len(vectors))
	}
	visits, _ := filepath.Glob(filepath.Join(folder, "*"+recording.Extension))
	if len(visits) != 2 {
		t.Fatalf("got %d recordings, want 2", len(visits))
	}
	refused := []map[string]bool{refusedSignatures(t, visits[0]), refusedSignatures(t, visits[1])}
	valid, differing := 0, 0
	for i, v := range vectors {
		want := ed25519.Verify(v.Key[:], v.Message, v.Signature[:])
		for visit := range refused {
			if refused[visit][string(ops[i])] == want {
				t.Errorf("visit %d: %s: accepted: %t, want %t", visit+1, v.Name, !want, want)
			}
		}
		if want {
			valid++
		}
		if inChromium[i] != want {
			differing++
		}
	}
	t.Logf("%d edge cases, %d of them valid; Web Crypto alone would disagree on %d", len(vectors), valid, differing)
}

// edgeCaseOperations returns an operation of the space for each edge case, which is the signature of its device.
func edgeCaseOperations(t *testing.T, admission setup.Admission) (vectors []ed25519test.Vector, ops [][]byte) {
	const signPrefix = "lgos-op-1"
	body := (&op.Draft{Kind: "test.signature"}).Body()
	vectors = ed25519test.Vectors(func(key [32]byte, attempt int) []byte {
		return op.AppendHeader([]byte(signPrefix), &op.Header{
			Format: 1, Space: op.SpaceID(admission.Space), Device: key, Seq: 2, Prev: op.ID{1}, Clock: 3, Schema: 1,
			WallMS: int64(attempt), BodyHash: sha256.Sum256(body),
		})
	})
	for _, v := range vectors {
		encoded, err := cbor.Marshal([][]byte{v.Message[len(signPrefix):], body, v.Signature[:]})
		if err != nil {
			t.Fatal(err)
		}
		ops = append(ops, encoded)
	}
	return vectors, ops
}

// bundleOf returns a file for import_space.
func bundleOf(ops [][]byte) []byte {
	b := binary.AppendUvarint([]byte("lgos-space-1\n"), uint64(len(ops)))
	for _, o := range ops {
		b = append(binary.AppendUvarint(b, uint64(len(o))), o...)
	}
	return b
}

// refusedSignatures replays a recording natively, and returns the operations that the node refused for their signatures.
func refusedSignatures(t *testing.T, file string) map[string]bool {
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	refused := map[string]bool{}
	each := func(_ *recording.Entry, effects []step.Effect) error {
		for _, e := range effects {
			note, ok := e.(*step.Note)
			if ok && note.Kind == step.NoteRefused && note.Text == step.RefuseSignature {
				refused[string(note.Data)] = true
			}
		}
		return nil
	}
	result, err := recording.Replay(bytes.NewReader(content), recording.Options{Each: each})
	if err != nil || result.Differs != nil || result.Panic != nil {
		t.Fatalf("%s does not replay to the tab's digests: %+v, %v", filepath.Base(file), result, err)
	}
	return refused
}
