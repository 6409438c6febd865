package rights

import (
	"fmt"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// chat returns a player's journal with a long chain of writes.
func chat(t testing.TB) (*player, *journal.Entry) {
	g := newStage()
	g.found("ann owner\nbob admin\ncat member", op.Charter{})
	p := g.player("cat")
	for range 200 {
		p.last = g.sign(p, "w", g.draft("write", nil, ""), p.last)
		g.receive(p, p.last.Bytes)
	}
	return p, p.log.Entries[len(p.log.Entries)-1]
}

// TestJudgingIsFree checks that authorizing a plain write allocates nothing, since a node does it for every operation
// received.
func TestJudgingIsFree(t *testing.T) {
	p, e := chat(t)
	if n := testing.AllocsPerRun(100, func() { p.rights.Judge(p.log, e) }); n != 0 {
		t.Fatalf("%v allocations", n)
	}
}

func BenchmarkJudge(b *testing.B) {
	p, e := chat(b)
	for b.Loop() {
		p.rights.Judge(p.log, e)
	}
}

// BenchmarkJudgePass authorizes a write at the end of a chain of delegations, each with a policy.
func BenchmarkJudgePass(b *testing.B) {
	for _, depth := range []int{1, 4} {
		b.Run(fmt.Sprint(depth), func(b *testing.B) {
			g := newStage()
			g.found("ann owner\n0 member\n1 none\n2 none\n3 none\n4 none", op.Charter{})
			last := g.player(fmt.Sprint(depth))
			for i := range depth {
				from, to := g.player(fmt.Sprint(i)), g.player(fmt.Sprint(i+1))
				loan := op.Change{Who: []op.Key{to.Identity()}, Role: Member, Terms: op.Terms{Policy: op.Policy{{Types: []string{"note"}}}}}
				pass := g.sign(from, "d", Change(op.RightsDelegate, loan), nil)
				for k := i + 1; k <= depth; k++ {
					g.receive(g.player(fmt.Sprint(k)), pass.Bytes)
				}
			}
			g.receive(last, g.sign(last, "w", g.draft("write", nil, ""), nil).Bytes)
			if last.log.Count() != depth+2 {
				b.Fatalf("%d operations were admitted", last.log.Count())
			}
			for e := last.log.Entries[depth+1]; b.Loop(); {
				last.rights.Judge(last.log, e)
			}
		})
	}
}

// BenchmarkAdmitted evaluates a log of 200 writes.
func BenchmarkAdmitted(b *testing.B) {
	p, _ := chat(b)
	b.ReportAllocs()
	for b.Loop() {
		r := New()
		for _, e := range p.log.Entries {
			r.Admitted(p.log, e)
		}
	}
}

// BenchmarkRevoke evaluates a revoke that voids the last of one member's 10,000 writes, and then a revoke of its
// author, which restores them.
func BenchmarkRevoke(b *testing.B) {
	for _, voided := range []int{100, 1000, 10_000} {
		b.Run(fmt.Sprint(voided), func(b *testing.B) {
			const writes = 10_000
			g := newStage()
			g.found("ann owner\nbob admin\ncat member", op.Charter{})
			cat := g.player("cat")
			for i := range writes {
				cat.last = g.sign(cat, "w", g.draft("write", nil, ""), cat.last)
				if g.receive(cat, cat.last.Bytes); i < writes-voided {
					g.receive(g.player("bob"), cat.last.Bytes)
				}
			}
			g.receive(cat, g.sign(g.player("bob"), "b", g.draft("revoke", []string{"cat"}, ""), nil).Bytes)
			g.receive(cat, g.sign(g.player("ann"), "a", g.draft("revoke", []string{"bob"}, ""), nil).Bytes)
			var took [2]time.Duration
			for b.Loop() {
				r := New()
				r.Admitted(cat.log, cat.log.Entries[writes])
				for i, e := range cat.log.Entries[writes+1:] {
					begun := time.Now()
					changed := r.Admitted(cat.log, e)
					if took[i] += time.Since(begun); len(changed) != voided+i {
						b.Fatalf("%d operations changed", len(changed))
					}
				}
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(float64(took[0].Microseconds())/float64(b.N), "µs-to-void")
			b.ReportMetric(float64(took[1].Microseconds())/float64(b.N), "µs-to-revive")
		})
	}
}
