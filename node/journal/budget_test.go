package journal

import (
	"maps"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// browser is a host with a budget, on a disk with Chromium's quota rule. Deleted space comes back at reclaim.
type browser struct {
	*host
	quota, garbage int
	hidden         bool // the estimates are empty
	refused        int  // commits
	peer           *writer
}

func newBrowser(t *testing.T, quota int) *browser {
	store := op.NewStore(1 << 12)
	b := &browser{host: newHost(t, store, 100), quota: quota, peer: newWriter(store, 1)}
	b.restart()
	return b
}

func (b *browser) estimate() step.Estimate {
	if b.hidden {
		return step.Estimate{}
	}
	return step.Estimate{Quota: int64(b.quota), Usage: int64(b.used() + b.garbage)}
}

func (b *browser) restart() {
	b.life++
	b.j = New(Config{Store: b.store}, laxJudge{}, b.who)
	b.l, _ = b.j.Found(testGenesis())
	in := &step.Boot{Entropy: [32]byte{b.life}, Storage: b.estimate()}
	for _, key := range slices.Sorted(maps.Keys(b.disk)) {
		in.Disk = append(in.Disk, step.Record{Key: key, Value: b.disk[key]})
	}
	b.j.StartBudget(in)
	b.j.Boot(in, &b.out)
	b.settle()
}

// settle ends the step, completes all commits, and reports whether a local operation was saved.
func (b *browser) settle() (saved bool) {
	for aborted := 0; ; aborted-- {
		b.j.Account(&b.out)
		if b.effects(); len(b.asked) == 0 {
			return saved
		}
		c, before := b.asked[0], b.used()
		b.asked = b.asked[1:]
		in, put := step.Committed{ID: c.ID, Strict: c.Strict}, int(sizeOf(c.Put))
		switch {
		case aborted > 0:
			in.Err = step.Aborted
		case put > 0 && before+b.garbage+put > b.quota:
			in.Err, aborted = step.QuotaExceeded, len(b.asked)+1
			b.refused++
		default:
			for _, key := range c.Delete {
				delete(b.disk, key)
			}
			for _, r := range c.Put {
				b.disk[r.Key] = r.Value
			}
			b.garbage += before + put - b.used()
		}
		in.Storage = b.estimate()
		own, _, _ := b.j.Committed(&in, &b.out)
		saved = saved || len(own) > 0
	}
}

func (b *browser) refresh() {
	b.j.RefreshEstimate(&b.out)
	b.settle()
}

func (b *browser) reclaim() {
	b.garbage = 0
	b.refresh()
}

// hear receives operations of another author, and returns the entry of the last.
func (b *browser) hear(n int) *Entry {
	for range n {
		b.j.Receive(1, b.peer.next(op.SendMessage, b.l.Entries[0].Op).Bytes, &b.out)
		b.j.Flush(false, &b.out)
		b.settle()
	}
	return b.l.Entries[len(b.l.Entries)-1]
}

// hearStranger receives an operation whose only ancestor is the genesis, and returns its entry.
func (b *browser) hearStranger() *Entry {
	b.peer = newWriter(b.store, uint64(1000+b.l.Count()))
	return b.hear(1)
}

// promise pins an entry for a receipt if the budget allows it.
func (b *browser) promise(e *Entry) bool {
	if b.j.MayPromise(e, &b.out) {
		b.j.Secure(b.l, e)
		b.j.Flush(true, &b.out)
	}
	b.settle()
	return e.Strict()
}

func (b *browser) ownWrite() bool {
	if _, err := b.j.Author(b.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &b.out); err != nil {
		b.t.Fatal(err)
	}
	return b.settle()
}

// expect checks that the records take a share of the quota, and that the journal knows their exact size.
func (b *browser) expect(when string, least, most float64) {
	b.t.Helper()
	if share := float64(b.used()) / float64(b.quota); share < least || share > most {
		b.t.Fatalf("%s: the records take %.3f of the quota, want %.3f to %.3f", when, share, least, most)
	}
	if got, _ := b.j.Budget(); got.Used != int64(b.used()) || got.Reclaiming != int64(b.garbage) {
		b.t.Fatalf("%s: the budget is %+v, but %d bytes are used and %d deleted", when, got, b.used(), b.garbage)
	}
}

// TestBudgetMarks fills a disk with each sort of record in turn. Each stops at its mark, and no commit is refused before
// the user's own operations and the receipts fill the quota.
func TestBudgetMarks(t *testing.T) {
	b := newBrowser(t, 40_000)
	b.j.Cache("small", make([]byte, 3000), &b.out)
	b.j.Cache("too large", make([]byte, 18_000), &b.out)
	b.settle()
	b.expect("with one cache", 0.07, 0.08)
	b.hear(120)
	b.refresh()
	if u := b.j.Usage(b.l); u.Caches > 0 || b.j.Unsaved(b.l) == 0 {
		t.Fatalf("%d bytes of caches and %d unsaved operations, want the caches to go first", u.Caches, b.j.Unsaved(b.l))
	}
	b.expect("with copies", 0.48, 0.5)

	var promised []*Entry
	for range 10 { // each round evicts copies, whose space the next one gives to receipts
		for e := b.hearStranger(); b.promise(e); e = b.hearStranger() {
			promised = append(promised, e)
		}
		b.reclaim()
	}
	b.expect("with receipts", 0.73, 0.75)
	for b.used() < b.quota-1000 {
		if !b.ownWrite() || b.refused > 0 {
			t.Fatalf("a commit was refused at %d of %d bytes", b.used(), b.quota)
		}
	}
	if i := slices.IndexFunc(promised, func(e *Entry) bool { return !e.Strict() }); i >= 0 || b.lost() > 0 {
		t.Fatalf("promised operation %d was evicted, and %d are not in their records", i, b.lost())
	}

	b.quota *= 10
	b.refresh()
	if n := b.j.Unsaved(b.l); n > 0 || b.lost() > 0 {
		t.Fatalf("%d operations are unsaved and %d lost after the quota has grown", n, b.lost())
	}
}

// TestReceiptNeedsAncestors checks that an operation that got a receipt can be applied after a restart.
func TestReceiptNeedsAncestors(t *testing.T) {
	b := newBrowser(t, 40_000)
	e := b.hear(120)
	if b.j.Unsaved(b.l) < 2 || b.promise(e) {
		t.Fatalf("%d operations are unsaved, want several, and no receipt for the last", b.j.Unsaved(b.l))
	}
	if !b.promise(b.hearStranger()) {
		t.Error("no receipt for an operation that follows none of the unsaved ones")
	}
	b.quota *= 10
	b.refresh()
	if !b.promise(e) {
		t.Fatal("no receipt after the quota has grown")
	}
	b.restart()
	if _, ok := b.l.Get(e.Op.ID); !ok {
		t.Error("the operation is not applied after a restart")
	}
}

// TestAncestorsKeepTheirRoom fills the disk between the decision to give a receipt and its commit.
func TestAncestorsKeepTheirRoom(t *testing.T) {
	b := newBrowser(t, 40_000)
	for range 3 {
		b.j.Receive(1, b.peer.next(op.SendMessage, b.l.Entries[0].Op).Bytes, &b.out)
	}
	e := b.l.Entries[3]
	if !b.j.MayPromise(e, &b.out) {
		t.Fatal("no receipt on an empty disk")
	}
	b.j.Secure(b.l, e)
	b.disk["other"] = make([]byte, 26_000)
	b.refresh()
	b.j.Flush(true, &b.out)
	b.settle()
	if n := b.j.Unsaved(b.l); n > 0 {
		t.Errorf("%d ancestors are not on the disk", n)
	}
}

// TestBudgetEvictsOnce shrinks the quota below the usage. The node must not take unreclaimed space for records that are
// still to be evicted, also after a restart, and must not write back what it evicted.
func TestBudgetEvictsOnce(t *testing.T) {
	b := newBrowser(t, 1<<20)
	b.hear(100)
	b.quota = b.used() - 1000
	b.refresh()
	b.expect("after the quota has shrunk", 0.48, 0.5)
	if b.restart(); b.refused > 0 {
		t.Fatal("the compaction was attempted without room")
	}
	b.refresh()
	b.expect("after a restart", 0.48, 0.5)
	if b.reclaim(); !b.ownWrite() {
		t.Fatal("no room for the user after the space has come back")
	}
	before := b.used()
	if b.restart(); b.used() >= before || b.used()+b.garbage > b.quota*3/4 {
		t.Fatalf("the compaction went from %d to %d bytes and left %d deleted, of %d", before, b.used(), b.garbage, b.quota)
	}
	b.expect("after the compaction", 0.1, 0.5)
}

// TestBudgetCountsOtherWriters adds a record behind the journal's back, as another tab of the origin would.
func TestBudgetCountsOtherWriters(t *testing.T) {
	b := newBrowser(t, 40_000)
	b.hear(100)
	b.disk["other"] = make([]byte, 10_000)
	b.refresh()
	b.expect("beside another writer", 0.48, 0.5)
}

// TestUnknownQuota checks that an eviction for a refused write takes effect although the write fails again.
func TestUnknownQuota(t *testing.T) {
	b := newBrowser(t, 20_000)
	b.hidden = true
	b.hear(100)
	if b.ownWrite() || b.garbage == 0 {
		t.Fatalf("the write fitted a full disk, or evicted nothing (%d bytes)", b.garbage)
	}
	if b.garbage > b.used() {
		t.Fatalf("one write evicted %d bytes, and left %d", b.garbage, b.used())
	}
	if b.reclaim(); !b.ownWrite() {
		t.Fatal("no room for the user after the space has come back")
	}
}

// TestQuotaFallsAfterAnEviction lowers a hidden quota between an eviction and the retry, so that one more is needed.
func TestQuotaFallsAfterAnEviction(t *testing.T) {
	b := newBrowser(t, 1<<20)
	b.hidden = true
	b.hear(40)
	for range 2 { // the second write is allowed as many evictions as the first
		if _, err := b.j.Author(b.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &b.out); err != nil {
			t.Fatal(err)
		}
		b.effects()
		for round := range maxEvictions {
			_, denied, _ := b.answer(step.QuotaExceeded)
			if b.effects(); len(denied) > 0 || len(b.asked) != 2 || len(b.asked[0].Delete) == 0 {
				t.Fatalf("refusal %d: denied %v, commits %v; want an eviction and a retry", round+1, denied, b.asked)
			}
			b.answer(0)
		}
		if !b.settle() {
			t.Fatal("the write was not saved")
		}
	}
}

// TestPackEvictedBeforeItsPins evicts a pack between the requests for receipts for two of its operations and their commit.
// Each must still get a record of its own.
func TestPackEvictedBeforeItsPins(t *testing.T) {
	b := newBrowser(t, 1<<20)
	b.hear(40)
	b.restart()
	b.reclaim()
	first, second := b.l.Entries[1], b.l.Entries[2]
	b.j.Secure(b.l, first)
	b.j.Secure(b.l, second)
	b.quota = b.used()
	b.refresh()
	b.reclaim()
	b.j.Flush(true, &b.out)
	if b.settle(); !first.Strict() || !second.Strict() || b.lost() > 0 {
		t.Fatalf("pinned: %v and %v; %d operations are not in their records", first.Strict(), second.Strict(), b.lost())
	}
}
