package node

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const noWindow = -1

// write creates n elements, and completes each commit.
func (p *peer) write(n int) {
	for range n {
		p.ask(uint64(len(p.g.names)+10), "graph_create", map[string]any{"type": "note"})
		p.g.settle()
	}
}

func (p *peer) operations() int { return p.node.journal.Logs()[0].Count() - 1 } // without the genesis

func (p *peer) undurable() any {
	return answered(p.g.t.(*testing.T), p, step.Shown, "view_storage", nil)["undurable"]
}

// TestTwoTabsShareOneStore boots two nodes at once on one empty store. Only one of them has a neighbour, so only its
// operations become durable. A later boot must find the operations of both, and ask for the receipts that are missing.
func TestTwoTabsShareOneStore(t *testing.T) {
	reopened := func(release uint8, window time.Duration) *peer {
		g := newStage(t, "ann:owner", "bob:member")
		g.add("bob", release).boot()
		alone, linked := g.add("alone", release), g.add("linked", release, "bob")
		linked.disk = alone.disk
		for _, p := range []*peer{alone, linked} {
			p.cfg.RollbackWindow = window
			p.boot() // neither has committed its device key yet
			p.signIn("ann")
		}
		g.tick(time.Second)
		for range 5 {
			alone.write(1)
			linked.write(1)
		}
		g.tick(5 * time.Second)
		linked.write(1) // its commit also records what is durable
		alone.crash()
		linked.crash()
		alone.boot()
		return alone
	}
	if p := reopened(3, 0); p.operations() == 11 {
		t.Error("format 1 lost nothing, so the two tabs did not collide")
	}
	for _, window := range []time.Duration{0, noWindow} {
		p := reopened(4, window)
		if p.operations() != 11 || p.undurable() != uint64(6) {
			t.Errorf("window %v: got %d operations, %v of them not durable; want 11 and 6", window, p.operations(), p.undurable())
		}
		p.cfg.Kernel = kernel.Release(3)
		if p.reopen(); window == 0 && p.operations() != 11 {
			t.Errorf("after a rollback the node has %d operations of 11", p.operations())
		}
	}
}

// oldDisk returns a stopped node of release 3 whose disk has a pack, pinned and unpinned records, a damaged record and
// three writes that lack receipts.
func oldDisk(t *testing.T) *peer {
	g := newStage(t, "ann:owner", "bob:member", "cat:member")
	bob := g.add("bob", 3)
	ann := g.add("ann", 3, "bob")
	for _, p := range g.peers {
		p.boot()
		p.signIn(p.name)
	}
	g.tick(time.Second)
	bob.write(20)
	g.tick(3 * time.Second)
	ann.crash()
	ann.boot()
	ann.signIn("ann")
	g.tick(3 * time.Second)
	ann.write(50)
	g.tick(3 * time.Second)
	ann.crash()
	g.settle()
	cat := g.add("cat", 3, "bob")
	cat.boot()
	cat.signIn("cat")
	g.tick(3 * time.Second)
	cat.write(20) // bob gives the receipts, so ann will not pin these
	g.tick(3 * time.Second)
	cat.crash()
	g.intercept = func(p *peer, e step.Effect) bool { // keep the small records, as a tab does that has never restarted
		c, ok := e.(*step.Commit)
		if ok && p == ann && slices.ContainsFunc(c.Put, func(r step.Record) bool { return op.IsPack(r.Value) }) {
			c.Put, c.Delete = nil, nil
		}
		return false
	}
	ann.boot()
	ann.signIn("ann")
	g.tick(5 * time.Second)
	g.intercept = nil
	bob.crash()
	g.settle()
	ann.write(3)
	ann.crash()
	ann.disk["op/"+g.space.String()[:8]+"/0000900000"] = []byte("torn")
	g.peers = []*peer{ann}
	return ann
}

// journalOn describes the operations that a disk holds under a prefix: whether each is pinned. copies counts them with
// repetition.
func journalOn(p *peer, disk map[string][]byte, prefix string) (pinned map[op.ID]bool, copies int) {
	pinned = map[op.ID]bool{}
	for key, value := range disk {
		name, ok := strings.CutPrefix(key, prefix)
		if !ok || len(name) < 19 {
			continue
		}
		loose, _ := op.Loose([][]byte{value})
		for _, b := range loose {
			if o, err := p.g.store.Open(b); err == nil {
				pinned[o.ID] = pinned[o.ID] || name[18]%2 == 1
				copies++
			}
		}
	}
	return pinned, copies
}

// bootOn restarts a node with a release on a copy of a disk.
func (p *peer) bootOn(disk map[string][]byte, release uint8) {
	p.crash()
	p.disk, p.cfg.Kernel, p.g.said = maps.Clone(disk), kernel.Release(release), nil
	p.boot()
}

// TestMigrationSurvivesACrashAtEveryEffect records the disk after every prefix of the effects of a migration, with every
// issued commit applied. Commits are atomic and ordered, so a crash or a power loss leaves one of these disks.
func TestMigrationSurvivesACrashAtEveryEffect(t *testing.T) {
	p := oldDisk(t)
	g, old := p.g, p.disk
	want, _ := journalOn(p, old, "op/")
	if pins := slices.Collect(maps.Values(want)); len(want) != 93 || !slices.Contains(pins, true) || !slices.Contains(pins, false) {
		t.Fatalf("the old disk has %d operations, or they are all of one sort", len(want))
	}
	for _, window := range []time.Duration{time.Second, noWindow} {
		p.cfg.RollbackWindow = window
		disks, effects := []map[string][]byte{old}, 0
		g.intercept = func(_ *peer, e step.Effect) bool {
			effects++
			if c, ok := e.(*step.Commit); ok {
				next := maps.Clone(disks[len(disks)-1])
				for _, key := range c.Delete {
					delete(next, key)
				}
				for _, r := range c.Put {
					next[r.Key] = r.Value
				}
				if disks = append(disks, next); len(c.Put) > 2*32+8 {
					t.Errorf("a step writes %d records", len(c.Put))
				}
			}
			return false
		}
		p.bootOn(old, 4)
		g.tick(2 * time.Second)
		if g.intercept = nil; len(disks) < 6 {
			t.Fatalf("window %v: the migration took only %d commits", window, len(disks)-1)
		}
		for i, disk := range disks {
			at := fmt.Sprintf("window %v, crash after %d of %d commits (%d effects)", window, i, len(disks)-1, effects)
			_, closed := disk["op/moved-to-format-2"]
			if p.bootOn(disk, 3); !closed && (p.operations() != len(want) || p.undurable() != uint64(3)) {
				t.Errorf("%s: release 3 finds %d operations, %v not durable; want %d and 3", at, p.operations(), p.undurable(), len(want))
			}
			if p.bootOn(disk, 4); p.operations() != len(want) || p.undurable() != uint64(3) {
				t.Errorf("%s: release 4 finds %d operations, %v not durable; want %d and 3", at, p.operations(), p.undurable(), len(want))
			}
			g.tick(2 * time.Second)
			got, copies := journalOn(p, p.disk, "op2/")
			if _, left := journalOn(p, p.disk, "op/"); !maps.Equal(got, want) || copies != len(want) || left != 0 {
				t.Errorf("%s: resumed, format 2 has %d copies of %d operations, or other pins, and format 1 has %d", at, copies, len(got), left)
			}
			if !bytes.Equal(p.disk["device"], old["device"]) {
				t.Errorf("%s: the device key has changed", at)
			}
			if p.bootOn(p.disk, 4); p.node.journal.Migrating() || p.undurable() != uint64(3) {
				t.Errorf("%s: the next boot migrates again, or has %v operations that are not durable", at, p.undurable())
			}
		}
	}
}

// runWithQuota lets time pass on a disk that refuses a commit whose puts alone would exceed the quota.
func (p *peer) runWithQuota(d time.Duration, quota uint64) (refused int) {
	p.held = true
	defer func() { p.held = false }()
	for ; d > 0; d -= 50 * time.Millisecond {
		for p.g.tick(50 * time.Millisecond); len(p.commits) > 0; {
			size := p.bytesUnder("")
			for _, r := range p.commits[0].Put {
				size += uint64(len(r.Key) + len(r.Value))
			}
			if size <= quota || len(p.commits[0].Put) == 0 {
				p.disked(0)
				continue
			}
			refused++
			behind := len(p.commits) - 1
			for p.disked(step.QuotaExceeded); behind > 0; behind-- {
				p.disked(step.Aborted)
			}
		}
	}
	return refused
}

// TestMigrationOnANearlyFullDisk: within the window the copies do not fit, and the user can still write. Afterwards the
// records move in steps that are small enough.
func TestMigrationOnANearlyFullDisk(t *testing.T) {
	p := oldDisk(t)
	quota := p.bytesUnder("") + 7000
	p.cfg.RollbackWindow = 5 * time.Second
	p.bootOn(p.disk, 4)
	p.signIn("ann")
	refused := p.runWithQuota(time.Second, quota)
	p.ask(9, "graph_create", map[string]any{"type": "note"})
	p.runWithQuota(time.Second, quota)
	want, _ := journalOn(p, p.disk, "op/")
	if said := strings.Join(p.g.said, "\n"); refused == 0 || len(want) != 94 || !strings.Contains(said, "request 9 accepted") {
		t.Fatalf("the disk refused %d commits and has %d operations in format 1:\n%s", refused, len(want), said)
	}
	p.runWithQuota(time.Minute, quota)
	if got, _ := journalOn(p, p.disk, "op2/"); !maps.Equal(got, want) || p.node.journal.Migrating() {
		t.Errorf("format 2 has %d operations of %d", len(got), len(want))
	}
}

// TestRollbackWindowCountsRunningTime: the wall clock does not close the window, and restarts do not keep it open.
func TestRollbackWindowCountsRunningTime(t *testing.T) {
	p := oldDisk(t)
	p.cfg.RollbackWindow = 8 * time.Second
	for boot := 1; boot <= 3; boot++ {
		p.bootOn(p.disk, 4)
		p.now.Wall += 10 * 365 * 24 * time.Hour
		p.g.tick(3500 * time.Millisecond)
		if old, _ := journalOn(p, p.disk, "op/"); (len(old) == 0) != (boot == 3) {
			t.Fatalf("after %d boots of 3.5s, format 1 has %d operations", boot, len(old))
		}
	}
}

// TestRollbackAfterTheWindow: the old release reports damage and starts with an empty journal. It destroys nothing, and
// the next upgrade has the operations of both.
func TestRollbackAfterTheWindow(t *testing.T) {
	p := oldDisk(t)
	p.cfg.RollbackWindow = noWindow
	p.bootOn(p.disk, 4)
	p.g.tick(time.Second)
	if p.bootOn(p.disk, 3); p.operations() != 0 || p.node.journal.Damaged() != 1 {
		t.Fatalf("release 3 finds %d operations and %d damaged records", p.operations(), p.node.journal.Damaged())
	}
	p.signIn("ann")
	p.write(4)
	p.bootOn(p.disk, 4)
	p.g.tick(time.Second)
	_, left := journalOn(p, p.disk, "op/")
	if p.bootOn(p.disk, 4); p.operations() != 97 || left != 0 || p.undurable().(uint64) < 7 {
		t.Errorf("release 4 has %d operations of 97, %v not durable, and left %d in format 1", p.operations(), p.undurable(), left)
	}
}

func stamp(format, reader int) string {
	numbers := fmt.Sprintf("%d-%d", format, reader)
	return fmt.Sprintf("%s-%08x", numbers, crc32.ChecksumIEEE([]byte(numbers)))
}

// TestDamagedStamp flips each bit of a stamp's key and of its value. A node must open its own disk all the same, and must
// still refuse a later one.
func TestDamagedStamp(t *testing.T) {
	g := newStage(t, "ann:owner")
	p := g.add("ann", 4)
	for _, c := range []struct {
		text     string
		readable bool
	}{{stamp(2, 1), true}, {stamp(2, 2), true}, {stamp(3, 2), true}, {stamp(3, 3), false}} {
		for bit := range 8 * len(c.text) {
			flipped := []byte(c.text)
			flipped[bit/8] ^= 1 << (bit % 8)
			for _, disk := range []map[string][]byte{{"format/" + c.text: flipped}, {"format/" + string(flipped): []byte(c.text)}} {
				if p.bootOn(disk, 4); (p.node.unreadable == nil) != c.readable {
					t.Fatalf("with the disk %q the node says: %v", disk, p.node.unreadable)
				}
			}
		}
	}
}

// TestUnreadableDisk: a node that meets a later format says so, and has no other effect than denials and closing.
func TestUnreadableDisk(t *testing.T) {
	g := newStage(t, "ann:owner", "bob:member")
	ann := g.add("ann", 4)
	ann.disk = map[string][]byte{"format/" + stamp(3, 3): []byte(stamp(3, 3)), "op/anything": []byte("of format 3")}
	var kinds []string
	g.intercept = func(p *peer, e step.Effect) bool {
		if p == ann {
			kinds = append(kinds, fmt.Sprintf("%T", e))
		}
		return false
	}
	ann.boot()
	g.add("bob", 4, "ann").boot()
	g.tick(time.Second)
	ann.signIn("ann")
	got := answered(t, ann, step.Denied, "graph_create", map[string]any{"type": "note"})
	if why, _ := got["why"].(string); got["code"] != string(step.DenyDiskFormat) || !strings.Contains(why, "format 3") {
		t.Errorf("the denial is %v", got)
	}
	if kinds = slices.Compact(kinds); !slices.Equal(kinds, []string{"*step.Note", "*step.Close", "*step.Reply"}) {
		t.Errorf("the node's effects are %v", kinds)
	}
}
