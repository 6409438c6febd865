package node

import (
	"bytes"
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const minGrowth = limits.SnapshotThreshold

// regular returns a peer that has written the given number of operations, half of them messages and half edits of one
// text, and has restarted once since.
func regular(t testing.TB, operations int) *peer {
	g := newStage(t, "ann:owner", "bob:member")
	g.add("bob", 2).boot()
	ann := g.add("ann", 2, "bob")
	ann.cfg.Index = true
	ann.boot()
	ann.signIn("ann")
	ann.ask(2, "create_channel", map[string]any{"name": "hall"})
	g.settle()
	ann.ask(3, "graph_create", map[string]any{"type": "page"})
	g.settle()
	for i := range operations / 2 {
		ann.ask(uint64(10+2*i), "send_message", map[string]any{"channel": g.element("op1"), "text": fmt.Sprint("who takes the notes of the meeting on Thursday, in room ", i%100)})
		ann.ask(uint64(11+2*i), "edit_text", map[string]any{"element": g.element("op2"), "prop": "body", "patches": [][]any{{5 * (i * i % (i + 1)), 0, "word "}}})
		g.tick(100 * time.Millisecond)
	}
	g.tick(5 * time.Second)
	ann.ask(4, "graph_create", map[string]any{"type": "note"}) // its commit also records what is durable
	g.settle()
	ann.reopen()
	g.tick(5 * time.Second)
	return ann
}

// reopen restarts the node as if in a new process, and returns its notes about caches.
func (p *peer) reopen() string {
	p.crash()
	p.cfg.Store, p.g.said = op.NewStore(1<<30), nil
	p.boot()
	var words []string
	for _, e := range p.out.List {
		if n, ok := e.(*step.Note); ok && n.Kind == step.NoteCache {
			words = append(words, n.Text)
		}
	}
	return strings.Join(words, " ")
}

// bytesUnder returns the size of the records whose keys have a prefix.
func (p *peer) bytesUnder(prefix string) (n uint64) {
	for k, v := range p.disk {
		if strings.HasPrefix(k, prefix) {
			n += uint64(len(k) + len(v))
		}
	}
	return n
}

// TestCaches: a node boots into the same state whatever happened to its caches, and at a fraction of the cost if they
// are intact (NODE-4, NODE-5).
func TestCaches(t *testing.T) {
	ann := regular(t, 600)
	state := func() []byte { return ann.node.Inspect(step.InspectState + " " + ann.g.space.String()) }
	disk, want := ann.disk, state()
	if got := answered(t, ann, step.Shown, "view_storage", nil); got["bytes"] != ann.bytesUnder("op/") || got["cached"] != ann.bytesUnder("cache/") || got["full"] != false {
		t.Errorf("%v; the disk has %d and %d", got, ann.bytesUnder("op/"), ann.bytesUnder("cache/"))
	}
	cost := map[string]time.Duration{}
	for _, c := range []struct {
		name, says string
		harm       func([]byte) []byte
	}{
		{"whole", "verified state", bytes.Clone},
		{"flipped", "damaged damaged", func(b []byte) []byte { return flipped(b, len(b)/2) }},
		{"torn", "damaged damaged", func(b []byte) []byte { return b[:7] }},
		{"misplaced", "verified damaged", func([]byte) []byte { return disk["cache/verified"] }},
	} {
		ann.disk = maps.Clone(disk)
		for k, v := range disk {
			if strings.HasPrefix(k, "cache/") {
				ann.disk[k] = c.harm(v)
			}
		}
		if says := ann.reopen(); says != c.says || !bytes.Equal(state(), want) {
			t.Errorf("%s: it says %q for %q, or has another state", c.name, says, c.says)
		}
		cost[c.name] = ann.out.Cost
	}
	if 5*cost["whole"] > cost["torn"] {
		t.Errorf("virtual CPU of a boot: %v", cost)
	}

	ann.disk = maps.Clone(disk)
	for k, v := range disk {
		if strings.HasPrefix(k, "op/") && op.IsPack(v) {
			ann.disk[k] = flipped(v, len(v)-1)
		}
	}
	if says := ann.reopen(); says != "verified stale" || ann.node.journal.Damaged() != 3 {
		t.Errorf("with three damaged packs it says %q, and finds %d", says, ann.node.journal.Damaged())
	}
}

// TestCachesGiveWay: on a full disk, caches are deleted to make room for the user's writes, and are not written again
// until the next boot.
func TestCachesGiveWay(t *testing.T) {
	ann := regular(t, 600)
	ann.signIn("ann")
	ann.ask(4, "graph_create", map[string]any{"type": "note"})
	ann.disked(step.QuotaExceeded)
	for i := range minGrowth {
		ann.ask(uint64(10+i), "graph_create", map[string]any{"type": "note"})
	}
	ann.g.tick(5 * time.Second)
	got := answered(t, ann, step.Shown, "view_storage", nil)
	if !strings.Contains(strings.Join(ann.g.said, "\n"), "request 4 durable") || ann.bytesUnder("cache/") > 0 || got["cached"] != uint64(0) || got["full"] != true {
		t.Errorf("%v, and %d bytes of caches", got, ann.bytesUnder("cache/"))
	}
}

// abort fails the commits queued behind a refused one, and lets later ones succeed. Every failure, including an abort,
// aborts the commits issued until then.
func (p *peer) abort() {
	for err := step.Aborted; len(p.commits) > 0; {
		last := len(p.commits) == 1
		if p.disked(err); last || err == 0 {
			err = 0
		} else {
			err = step.Aborted
		}
	}
}

// TestWritesBehindARefusal: writes that are aborted behind a commit that did not fit are still accepted, in order and
// with their dependencies.
func TestWritesBehindARefusal(t *testing.T) {
	ann := regular(t, 600)
	bob, note := ann.g.find("bob"), map[string]any{"type": "note"}
	ann.g.cut = true
	ann.signIn("ann")
	bob.signIn("bob")
	bob.ask(4, "graph_create", note)
	ann.g.settle()
	ann.ask(4, "import_space", map[string]any{"bundle": answered(t, bob, step.Shown, "export_space", nil)["bundle"]})
	want := ann.node.journal.Logs()[0].Count() + 3
	ann.ask(5, "graph_create", note)
	ann.ask(6, "graph_create", note)
	ann.disked(step.QuotaExceeded)
	ann.ask(7, "graph_create", note)
	ann.abort()
	if ann.reopen(); ann.node.journal.Logs()[0].Count() != want {
		t.Errorf("the next life has %d operations of %d", ann.node.journal.Logs()[0].Count(), want)
	}
}

// BenchmarkReopen measures the time for a node with 10,000 operations to boot and answer a search, depending on which
// caches it finds.
func BenchmarkReopen(b *testing.B) {
	ann := regular(b, messages)
	for _, c := range []struct{ name, gone string }{{"all", "nothing"}, {"verified", "cache/state/"}, {"none", "cache/"}} {
		maps.DeleteFunc(ann.disk, func(k string, _ []byte) bool { return strings.HasPrefix(k, c.gone) })
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				ann.reopen()
				answered(b, ann, step.Shown, "query", map[string]any{"query": `Message[text@"room 7"] | count`})
			}
			b.ReportMetric(float64(ann.bytesUnder("cache/")), "cacheB")
		})
	}
}
