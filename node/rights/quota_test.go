package rights

import (
	"encoding/binary"
	"errors"
	"fmt"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// frugal returns a member that made the given number of writes in an earlier boot. Two writes spend the quota.
func frugal(writes int) (*stage, *player) {
	g := newStage()
	g.found("ann owner\ncat member\neve member", op.Charter{Quota: 500})
	cat := g.player("cat")
	for range writes {
		cat.last = g.sign(cat, "w", g.draft("write", nil, ""), cat.last)
		g.receive(cat, cat.last.Bytes)
	}
	return g, cat
}

// renew delivers epoch 1 to a player.
func (g *stage) renew(p *player) {
	g.receive(p, g.sign(g.player("ann"), "epoch", op.Draft{Kind: op.RightsEpoch, Args: op.Tick(1).Args()}, nil).Bytes)
}

// signs reports whether a player's journal signs a write, on a given version or on its heads.
func (g *stage) signs(t *testing.T, p *player, version ...op.ID) bool {
	d := g.draft("write", nil, "")
	_, err := p.journal.AuthorAt(version, p.log.ID, &d, 1, 0, new(step.Effects))
	if refusal := new(op.Refusal); err != nil && (!errors.As(err, &refusal) || refusal.Reason != step.RefuseRights) {
		t.Fatal(err)
	}
	return err == nil
}

// TestPendingWritesCount checks that uncommitted writes count against the quota, as do those of an earlier boot.
func TestPendingWritesCount(t *testing.T) {
	for former := range 3 {
		g, cat := frugal(former)
		for i := former; i < 3; i++ {
			if got := g.signs(t, cat); got != (i < 2) {
				t.Errorf("after %d in a former life, write %d is signed: %v", former, i, got)
			}
		}
	}
}

// TestOldVersions checks that an edit of an old version is signed unless it would be void or would void a later write.
func TestOldVersions(t *testing.T) {
	g, cat := frugal(2)
	g.renew(cat)
	if g.signs(t, cat, cat.last.ID) {
		t.Error("it is signed, though its past has no epoch to pay for it")
	}
	if g.signs(t, cat, cat.log.Genesis) {
		t.Error("it is signed, though it puts her second write beyond")
	}
	if !g.signs(t, cat, cat.log.Heads()...) {
		t.Error("it is not signed after the epoch")
	}
	if g, cat = frugal(1); !g.signs(t, cat, cat.log.Genesis) {
		t.Error("it is not signed, though there is room for both")
	}
}

// TestEpochAmongManyHeads checks that a write follows the highest epoch, however many later heads do not.
func TestEpochAmongManyHeads(t *testing.T) {
	g, cat := frugal(2)
	g.renew(cat)
	eve := g.player("eve")
	for ; eve.life < op.MaxDeps; eve.life++ {
		g.receive(cat, g.sign(eve, "head", g.draft("write", nil, ""), nil).Bytes)
	}
	if !g.signs(t, cat) {
		t.Fatal("it is not signed")
	}
	g.receive(cat, cat.journal.Pending(cat.log)[0].Bytes)
	if e := cat.log.Entries[len(cat.log.Entries)-1]; *cat.log.Author(e) != cat.Identity() || cat.rights.IsVoid(cat.log, e.Index) {
		t.Error("it takes no effect")
	}
}

// TestGrantAmongManyHeads checks that a write follows its author's grant, however many later heads do not, and even if each of
// those is a rights operation.
func TestGrantAmongManyHeads(t *testing.T) {
	for _, kind := range []string{"write", "grant"} {
		g := newStage()
		g.found("ann owner\neve admin\nbob none", op.Charter{})
		bob, eve := g.player("bob"), g.player("eve")
		g.receive(bob, g.sign(g.player("ann"), "grant", g.draft("grant", []string{"bob"}, "member"), nil).Bytes)
		for ; eve.life <= op.MaxDeps; eve.life++ {
			g.receive(bob, g.sign(eve, "head", g.draft(kind, []string{"cat"}, "member"), nil).Bytes)
		}
		if heads := len(bob.log.Heads()); heads <= op.MaxDeps || !g.signs(t, bob) {
			t.Errorf("among %d heads of the kind %s, the write is not signed", heads, kind)
		}
	}
}

// flood is an opSource that has only writes.
type flood struct {
	listed
	writes []op.Operation
}

func (f flood) operation(i uint32) *op.Operation { return &f.writes[i] }

// BenchmarkFlood charges writes of one identity, each the first in (clock, id) order: new chains on the genesis, by
// descending id. The quota is half of their bytes.
func BenchmarkFlood(b *testing.B) {
	for _, n := range []int{10_000, 100_000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			f, bytes := flood{writes: make([]op.Operation, n)}, make([]byte, 300)
			for i := range f.writes {
				f.writes[i].Bytes = bytes
				binary.BigEndian.PutUint32(f.writes[i].ID[:], uint32(n-i))
			}
			for b.Loop() {
				s := newSpace(f)
				s.charter.Quota = uint64(n / 2 * len(bytes))
				for i := range uint32(n) {
					s.charge(i, &opInfo{})
				}
				if len(s.effect.changed) != n/2 {
					b.Fatalf("%d are void", len(s.effect.changed))
				}
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*n), "ns/write")
		})
	}
}
