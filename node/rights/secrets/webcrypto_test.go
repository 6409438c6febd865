package secrets

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	_ "embed"
	"encoding/json"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

//go:embed testdata/webcrypto.js
var webCrypto string

// TestWebCrypto has Chromium verify an operation made by this code and open its envelope and box, using only WebCrypto.
// It then checks a box that Chromium sealed and an operation that it signed (SEC-1).
func TestWebCrypto(t *testing.T) {
	if os.Getenv("BROWSER") == "off" {
		t.Skip("BROWSER=off: keys are not tried in Chromium")
	}
	me, key, space, nonce := person(0), dataKey{1, 2, 3}, op.SpaceID{4}, [12]byte{5}
	public := op.KeyOf(me)
	share := shareOf(t, Shares(space, key, []op.Key{public}, true, rand.NewChaCha8(key))[0])
	body := (&op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{{Code: op.CreateNode, Type: "note"}}}).Body()
	h := op.Header{Format: 1, Space: space, Device: public, Seq: 2, Prev: op.ID{1}, Clock: 3, Schema: 1, BodyHash: sha256.Sum256(body)}
	var ours [][]byte
	if err := cbor.Unmarshal(op.Sign(h, body, me), &ours); err != nil {
		t.Fatal(err)
	}
	h.Seq++
	next := op.AppendHeader(nil, &h)
	given, _ := json.Marshal(map[string][]byte{
		"seed": me.Seed(), "identity": public[:], "header": ours[0], "signature": ours[2], "next": next,
		"info": envelopeInfo(space, epochID{name: share.Epoch}), "envelope": share.For(public),
		"nonce": nonce[:], "data": boxAAD(space, public), "box": key.aead().Seal(nil, nonce[:], body, boxAAD(space, public)),
	})
	library, _ := filepath.Abs("../../../third_party/playwright-core/index.js")
	cmd := exec.Command("node", "-e", webCrypto, library, string(given))
	var said bytes.Buffer
	cmd.Stderr = &said
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("it needs Chromium and playwright-core: run scripts/setup.sh, or do without: BROWSER=off (%v)\n%s", err, said.Bytes())
	}
	var got struct {
		Verified, Bent              bool
		Body, Nonce, Box, Signature []byte
	}
	if err := json.Unmarshal(out, &got); err != nil || !got.Verified || got.Bent || !bytes.Equal(got.Body, body) {
		t.Fatalf("Chromium says %s (%v)", out, err)
	}
	if back, err := key.aead().Open(nil, got.Nonce, got.Box, boxAAD(space, public)); err != nil || !bytes.Equal(back, body) || slices.Equal(got.Nonce, nonce[:]) {
		t.Errorf("its box holds %x (%v)", back, err)
	}
	theirs, _ := cbor.Marshal([][]byte{next, body, got.Signature})
	if _, err := op.NewStore(1 << 20).Open(theirs); err != nil || len(got.Signature) != ed25519.SignatureSize {
		t.Errorf("its operation: %v", err)
	}
}
