package rights

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestLearnsWhatCame checks that the index records the operation that was admitted, not the one last passed to Judge.
func TestLearnsWhatCame(t *testing.T) {
	g := newStage()
	g.found("ann owner\ncat member", op.Charter{})
	ann, cat := g.player("ann"), g.player("cat")
	g.receive(cat, g.sign(cat, "note", g.draft("write", nil, ""), nil).Bytes)
	r := New()
	r.Judge(cat.log, cat.log.Entries[cat.log.Count()-1])
	g.receive(cat, g.sign(ann, "out", g.draft("revoke", []string{"cat"}, ""), nil).Bytes)
	r.Admitted(cat.log, cat.log.Entries[cat.log.Count()-1])
	if role := r.Role(cat.log, cat.Identity()); role != None {
		t.Fatalf("who was revoked is %v", role)
	}
}

// TestRefusedLeaveNothing checks that unauthorized operations consume no memory, whatever identities and parents they
// name.
func TestRefusedLeaveNothing(t *testing.T) {
	g := newStage()
	g.found("ann owner\nbob admin\ncat member\neve none", op.Charter{})
	ann, bob, cat, eve := g.player("ann"), g.player("bob"), g.player("cat"), g.player("eve")
	one := g.sign(ann, "one", g.draft("grant", []string{"dan"}, "guest"), nil)
	other := g.sign(bob, "other", g.draft("revoke", []string{"dan"}, ""), nil)
	for _, o := range []*op.Operation{one, other} { // concurrent, and the player has seen both
		g.receive(cat, o.Bytes)
		g.receive(eve, o.Bytes)
	}
	b := cat.rights.indexOf(cat.log)
	count := func() [4]int {
		return [4]int{int(b.numbers.settled) + len(b.numbers.recent), len(b.identities), len(b.authors), len(b.sets.all) + len(b.sets.index)}
	}
	before := count()
	for _, d := range []op.Draft{g.draft("write", nil, ""), g.draft("grant", []string{"fay", "gus"}, "member")} {
		if said := g.receive(cat, g.sign(eve, "refused", d, nil).Bytes); len(said) != 1 || said[0] != "refused refused: rights" {
			t.Fatal(said)
		}
		if cat.rights.May(cat.log, eve.Identity(), &d) {
			t.Error("who has no role may")
		}
		if after := count(); after != before {
			t.Errorf("%v people, chains and sets are remembered, before %v", after, before)
		}
	}
	if said := g.receive(cat, g.sign(bob, "in", g.draft("grant", []string{"fay"}, "member"), other).Bytes); len(said) != 1 || b.roleNow(b.identityNumber(g.player("fay").Identity())) != Member {
		t.Error(said)
	}
}
