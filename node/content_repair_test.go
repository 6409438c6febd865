package node

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/content"
)

// loseDisk starts a peer again with an empty disk.
func (g *contentStage) loseDisk(p *peer) {
	clear(p.disk)
	g.start(p)
	g.tick(5 * time.Second)
}

func TestLinkedHoldersSendNothingWhileIdle(t *testing.T) {
	g := newContentStage(t, "ann:owner", "bob:member")
	ann, bob := g.add("ann", 6), g.add("bob", 6, "ann")
	g.startAll()
	data := randomBytes(100)
	g.attach(ann, data)
	g.tick(5 * time.Second)
	frames := 0
	g.onFrame = func(*peer, []byte) { frames++ }
	g.tick(3 * time.Minute)
	if frames > 0 {
		t.Errorf("the stores sent %d frames while idle", frames)
	}
	g.loseDisk(bob)
	if got := g.usage(bob); frames == 0 || got != (content.Usage{Kept: len(data)}) {
		t.Errorf("after the loss of his disk and %d frames, bob has %+v", frames, got)
	}
}

func TestRepairNeedsRelease6OnlyAtTheAuthor(t *testing.T) {
	for _, c := range []struct {
		author, keeper uint8
		kept           int
	}{{6, 5, 100}, {5, 6, 0}} {
		g := newContentStage(t, "ann:owner", "bob:member")
		ann, bob := g.add("ann", c.author), g.add("bob", c.keeper, "ann")
		g.startAll()
		g.attach(ann, randomBytes(100))
		g.loseDisk(bob)
		if got := g.usage(bob).Kept; got != c.kept {
			t.Errorf("with an author of release %d, a keeper of release %d has %d bytes, want %d", c.author, c.keeper, got, c.kept)
		}
	}
}

func TestSilentKeeperIsReplacedAfterHours(t *testing.T) {
	g := newContentStage(t, "ann:owner", "bob:member", "cat:member")
	ann, bob, cat := g.add("ann", 6), g.add("bob", 6, "ann"), g.add("cat", 6, "ann")
	g.start(ann)
	g.start(bob)
	g.channel = g.create(ann, "create_channel", map[string]any{"name": "files"})
	g.attach(ann, randomBytes(100))
	g.tick(3 * time.Second)
	bob.crash()
	g.start(cat)
	g.tick(70 * time.Second)
	for _, c := range []struct {
		later time.Duration
		kept  int
	}{{time.Hour, 0}, {5 * time.Hour, 100}} {
		ann.now.Mono += c.later
		g.tick(10 * time.Second)
		if got := g.usage(cat).Kept; got != c.kept {
			t.Errorf("after another %v, cat keeps %d bytes, want %d", c.later, got, c.kept)
		}
	}
}

// TestNoticeOutlastsALostJournal restarts a keeper without its operations, in a space without a trash.
func TestNoticeOutlastsALostJournal(t *testing.T) {
	g := newContentStage(t, "ann:owner", "bob:member", "cat:member")
	ann, cat, bob := g.add("ann", 5), g.add("cat", 5, "ann"), g.add("bob", 5, "cat")
	g.startAll()
	room := g.create(ann, "create_room", map[string]any{"title": "Pay", "kind": "private", "channel": g.channel})
	g.create(ann, "register_device", map[string]any{"name": "desk"})
	file := g.create(ann, "offer_file", map[string]any{"room": room, "name": "salaries", "data": randomBytes(100)})
	g.create(ann, "withdraw_file", map[string]any{"file": file})
	g.tick(3 * time.Second)

	ann.crash()
	bob.crash()
	maps.DeleteFunc(cat.disk, func(key string, _ []byte) bool { return strings.HasPrefix(key, "op") })
	g.start(cat)
	g.start(bob) // who has the operations, but repeats no notice
	g.tick(10 * time.Second)
	if got, want := g.usage(cat), (content.Usage{Released: 100}); got != want {
		t.Errorf("cat has %+v, want %+v", got, want)
	}
}
