package node

import (
	"fmt"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// messages is the number of messages in the benchmark's space.
const messages = 10_000

// talk has ann write messages into a new space.
func talk(b *testing.B) (g *stage, ann *peer) {
	g = newStage(b, "ann:owner", "bob:member")
	g.store = op.NewStore(1 << 30) // large enough to evict nothing
	ann = g.add("ann", 2)
	ann.boot()
	ann.signIn("ann")
	g.settle()
	ann.ask(2, "create_channel", map[string]any{"name": "hall"})
	g.settle()
	for i := range messages {
		ann.ask(uint64(10+i), "send_message", map[string]any{"channel": g.element("op1"), "text": fmt.Sprint("message ", i)})
		g.settle()
		g.said = nil
	}
	return g, ann
}

// BenchmarkJoin reports what a new member of a space with 10,000 messages is sent until it has them all, and what its
// disk holds after a restart: bytes per operation and responses, next to the size of the operations as signed.
func BenchmarkJoin(b *testing.B) {
	g, ann := talk(b)
	for range b.N {
		sent := len(ann.sent)
		bob := g.add("bob", 2, "ann")
		bob.boot()
		for bob.node.journal.Logs()[0].Count() < ann.node.journal.Logs()[0].Count() {
			g.tick(50 * time.Millisecond)
		}
		got, answers, signed, kept := 0, 0, 0, 0
		for _, f := range ann.sent[sent:] {
			if got += len(f); wire.Class(f) == wire.ClassPush {
				answers++
			}
		}
		g.tick(time.Minute)
		bob.crash()
		bob.boot()
		g.settle()
		for k, v := range bob.disk {
			kept += len(k) + len(v)
		}
		for _, e := range bob.node.journal.Logs()[0].Entries {
			signed += len(e.Op.Bytes)
		}
		b.ReportMetric(float64(got)/messages, "sentB/op")
		b.ReportMetric(float64(answers), "answers")
		b.ReportMetric(float64(kept)/messages, "diskB/op")
		b.ReportMetric(float64(signed)/messages, "signedB/op")
		bob.crash()
	}
}
