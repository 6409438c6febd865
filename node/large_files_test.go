package node

import (
	"bytes"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// newLimitedStage returns two users whose nodes have an operator's limits.
func newLimitedStage(t *testing.T, version op.CharterVersion, limits FileLimits) (g *contentStage, ann, bob *peer) {
	g = newContentStage(t, "ann:owner")
	intercept := g.intercept
	g.stage = newStageWith(t, op.Charter{Version: version}, "ann:owner", "bob:member")
	g.intercept = intercept
	ann, bob = g.add("ann", wire.V6), g.add("bob", wire.V6, "ann")
	ann.cfg.Files, bob.cfg.Files = limits, limits
	g.startAll()
	return g, ann, bob
}

func TestFileLimits(t *testing.T) {
	for _, c := range []struct {
		name    string
		version op.CharterVersion
		limits  FileLimits
		size    int
		want    step.DenialCode
	}{
		{"above the default", op.CharterV3, FileLimits{}, content.MaxSize + 1, step.DenyInvalid},
		{"an older charter", op.CharterV2, FileLimits{File: 20e6}, content.MaxSize + 1, step.DenyInvalid},
		{"above a lower limit", op.CharterV2, FileLimits{File: 1000}, 1001, step.DenyInvalid},
		{"at a lower limit", op.CharterV2, FileLimits{File: 1000}, 1000, ""},
		{"above the user's limit", op.CharterV3, FileLimits{PerUser: 50_000}, 50_001, step.DenyLimit},
	} {
		g, ann, _ := newLimitedStage(t, c.version, c.limits)
		if r := g.do(ann, 0, "add_attachment", g.attachFields(ann, make([]byte, c.size))); r.Code != string(c.want) {
			t.Errorf("%s: the denial is %q (%s), want %q", c.name, r.Code, r.Why, c.want)
		}
	}
}

// The list of a large file travels in parts. A keeper that is sent a wrong one takes nothing from that source until it offers again.
func TestLargeFileIsReplicated(t *testing.T) {
	g, ann, bob := newLimitedStage(t, op.CharterV3, FileLimits{File: 20e6})
	data := make([]byte, content.MaxSize+content.ChunkSize+1)
	rand.NewChaCha8([32]byte{}).Read(data)
	laterParts := 0
	g.onFrame = func(_ *peer, body []byte) {
		const hereIs, header = 2, 1 + len(op.ID{})
		if body[0] != hereIs || body[header] < 0x80 {
			return
		}
		if laterParts++; laterParts == 1 {
			body[len(body)-1]++
		}
	}
	added := g.do(ann, 40*time.Second, "add_attachment", g.attachFields(ann, data))
	if added.Status != step.Durable || laterParts < 2 {
		t.Fatalf("the file is %v after %d later parts of its list, want durable after a wrong and a right one: %s", added.Status, laterParts, added.Why)
	}
	ann.crash()
	g.start(bob)
	if got := g.do(bob, time.Second, "fetch_attachment", map[string]any{"attachment": append(added.Op, 0)}); !bytes.Equal(got.Data, data) {
		t.Errorf("after a restart the keeper has %d bytes (%s %s), want the file's %d", len(got.Data), got.State, got.Why, len(data))
	}
}
