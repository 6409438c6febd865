package browsertest

import (
	"bytes"
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// BenchmarkFirstPaint reports how long after the start of its navigation a tab shows the newest message of a space of 10,000
// operations: at its first visit, when it fetches and verifies them all; at its second, when it packs them; and at a later
// one. The browser is closed in between.
func BenchmarkFirstPaint(b *testing.B) {
	s := startServer(b)
	newest, _ := fillSpace(b, s, 10_000)
	for b.Loop() {
		_, stdout := run(b, "first-paint.mjs", s.Link(s.MemberToken), newest)
		var metrics map[string]float64
		if err := json.Unmarshal(stdout, &metrics); err != nil {
			b.Fatalf("%v in %s", err, stdout)
		}
		for unit, value := range metrics {
			b.ReportMetric(value, unit)
		}
	}
	b.ReportMetric(0, "ns/op")
}

// startServer serves the page and a new space until the test ends.
func startServer(t testing.TB, changes ...func(*live.Options)) *live.Server {
	prepare(t)
	o := live.Options{
		NodeOptions: live.NodeOptions{Data: t.TempDir(), Log: func(line string) { t.Log(line) }},
		Listen:      "127.0.0.1:0", Assets: filepath.Join(root, "bin", "web"),
	}
	for _, change := range changes {
		change(&o)
	}
	s, err := live.Start(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

// writerSeed is that of the identity that fills a space.
var writerSeed = bytes.Repeat([]byte{1}, ed25519.SeedSize)

// fillSpace writes messages to a new channel from a native node, and returns the text of the last and the node's admission.
// It founds a sealed space.
func fillSpace(b testing.TB, s *live.Server, messages int) (newest string, _ setup.Admission) {
	check := func(err error) {
		if b.Helper(); err != nil {
			b.Fatal(err)
		}
	}
	ctx, key, addressSeed := b.Context(), ed25519.NewKeyFromSeed(writerSeed), bytes.Repeat([]byte{2}, ed25519.SeedSize)
	identity := op.KeyOf(key)
	var joined *setup.Setup
	var err error
	if s.Sealed {
		joined, err = native.Found(ctx, s.URL, s.AdminToken, key, addressSeed)
	} else {
		joined, err = native.Join(ctx, s.URL, s.AdminToken, identity, addressSeed)
	}
	check(err)
	n, err := native.Open(native.Options{Setup: joined, Store: filepath.Join(b.TempDir(), "writer.db"), Server: s.URL, Loopback: true})
	check(err)
	defer n.Close()
	check(n.SignIn(ctx, writerSeed))
	check(n.AwaitRole(ctx, identity))
	w, err := n.Write(ctx, "create_channel", native.Fields{"name": "general"})
	check(err)
	channel := op.ElementOf(w.Op, 0)
	for i := range messages {
		newest = fmt.Sprintf("Message %d, which is about as long as most messages in a chat", i+1)
		w, err = n.Write(ctx, "send_message", native.Fields{"channel": channel[:], "text": newest})
		check(err)
		if i%50 == 0 || i == messages-1 {
			check(w.Durable(ctx))
		}
	}
	return newest, joined.Admission
}
