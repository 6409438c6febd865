package model

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// soften turns most revocations and recalls into ones with a remainder, and some of the admins' operations into renewals.
func (h *randomHistory) soften(d op.Draft, who int, scoped bool, draw func(n int) int) op.Draft {
	switch {
	case (d.Kind == op.RightsRevoke || d.Kind == op.RightsRecall) && draw(4) > 0:
		c, _ := op.ChangeOf(d.Kind, d.Args)
		c.Role = []op.Role{op.Member, op.Member, op.Member, op.Guest, op.Admin}[draw(5)] // an admin's role cannot remain
		if scoped && draw(2) == 1 {
			c.Terms = h.isScoped(0, draw).Terms
		}
		return rights.Change(d.Kind, c)
	case scoped && who < 4 && draw(3) == 0:
		c := h.isScoped(4+draw(3), draw)
		c.Terms.Until *= 2
		c.Terms.Epoch *= 2
		return rights.Change([]string{op.RightsGrant, op.RightsDelegate}[draw(2)], c)
	case scoped && who < 4 && draw(6) == 0:
		return rights.Change(op.RightsRevoke, h.isScoped(4+draw(3), draw))
	}
	return d
}

// compareContinuity compares what each identity holds, and counts the rules of the second charter version.
func (h *randomHistory) compareContinuity(v *AuthzResult, node *rights.Rights, log *journal.Log) error {
	role := v.RoleIn(v.RightsOps)
	for _, who := range h.people {
		var got, want []string
		describe := func(id op.ID, role int, until, epoch uint64, clauses int) string {
			return fmt.Sprint(id, role, until, epoch, clauses)
		}
		for _, x := range node.Roster(log).Holdings(who) {
			got = append(got, describe(x.Op.ID, int(x.Role), x.Terms.Until, x.Terms.Epoch, len(x.Terms.Policy)))
		}
		for _, r := range v.space.RightsOps {
			held, terms := v.RoleBy(r, who, role), v.TermsLeft(r, who)
			if held > 0 {
				want = append(want, describe(r.Op.ID, held, terms.Until, terms.Epoch, len(terms.Policy)))
			}
		}
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) {
			return fmt.Errorf("the holdings are %v for the model, %v for the node", want, got)
		}
	}
	for _, e := range log.Entries {
		o := h.book.Ops[e.Op.ID]
		switch {
		case v.IsVoid(o):
			cause := node.CauseOf(log, e.Index)
			mayBeOverruled := o.Rights != nil && (o.Rights.Revoke && len(v.Cycles) > 0 || v.space.LosesToSuccession(o.Rights))
			if cause.Reason == rights.Overruled && !mayBeOverruled {
				return fmt.Errorf("the node finds no cause for invalidating %s (%s)", o, o.Kind)
			}
			h.fired("void: " + string(cause.Reason))
		case v.KeptByRenewal(o):
			h.fired("stands by a renewal")
		case o.Rights == nil && v.ConcurrentDemotions(o) != nil:
			h.fired("stands through a demotion")
		}
	}
	return nil
}

// TestAgreementOnContinuity is TestAgreement for the second charter version.
func TestAgreementOnContinuity(t *testing.T) {
	all, fired := clubs(t, op.CharterV2), map[string]int{}
	count := *histories / 4
	for n := range count {
		c, draw := all[n%len(all)], rand.New(rand.NewPCG(uint64(n), 2)).IntN
		h := c.draw(draw, func(rule string) { fired[rule]++ })
		err := h.compare(draw)
		if err != nil {
			t.Fatalf("history %d, %+v: %v", n, h.charter, err)
		}
	}
	for _, rule := range slices.Sorted(maps.Keys(fired)) {
		t.Logf("%-36s %d", rule, fired[rule])
	}
	for _, rule := range []string{
		"stands by a renewal", "stands through a demotion", "void: demoted", "void: revoked", "void: recalled", "void: expired",
		"void: grant-invalidated", "void: fork", "void: quota",
	} {
		if fired[rule] < count/200 {
			t.Errorf("%s: too seldom", rule)
		}
	}
}
