package model

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// appoint, depart, offer and accept draft the operations of the third charter version.
func (h *randomHistory) appoint(who int) op.Draft { return rights.Grant(h.people[who:][:1], op.Owner) }

func (h *randomHistory) depart(who int, keeps op.Role) op.Draft {
	return rights.Change(op.RightsRevoke, op.Change{Who: h.people[who:][:1], Role: keeps})
}

func (h *randomHistory) offer(device int) op.Draft {
	return rights.Change(op.RightsDelegate, op.Change{Who: h.people[device:][:1], Role: op.Member, Device: true})
}

func (h *randomHistory) accept(user int) op.Draft {
	return rights.Change(op.RightsAccept, op.Change{Who: h.people[user:][:1]})
}

// prepareMembership starts a history with a second owner, and with offers of two users to one device.
func (h *randomHistory) prepareMembership(draw func(n int) int) {
	next := func(who int, d op.Draft) { h.write(h.people[who], d, nil, h.admitted[len(h.admitted)-1:]) }
	if draw(2) == 0 {
		next(0, h.appoint(1))
	}
	if draw(2) == 0 {
		next(2, h.offer(5))
		next(3, h.offer(5))
	}
}

// changeMembership replaces some drafts by appointments, departures, and the operations that make and end devices.
func (h *randomHistory) changeMembership(d op.Draft, who int, draw func(n int) int) op.Draft {
	switch n := draw(16); {
	case who == 5 && n < 6:
		return h.accept(2 + draw(2))
	case who == 5:
		return op.Draft{Kind: op.GraphEdit}
	case n < 3:
		return h.appoint(draw(5))
	case n < 6:
		return h.depart(who, []op.Role{op.Admin, op.Admin, op.None}[draw(3)])
	case n == 6:
		return h.offer(5)
	case n == 7:
		return rights.Change(op.RightsRecall, op.Change{Who: h.people[5:6]})
	}
	return d
}

// compareMembership compares the owners, the devices, and for whom each operation acts.
func (h *randomHistory) compareMembership(v *AuthzResult, node *rights.Rights, log *journal.Log) error {
	if h.charter.Version < op.CharterV3 {
		return nil
	}
	roster := node.Roster(log)
	same := func(a []op.Key, b []decode.Key) bool {
		return slices.EqualFunc(a, b, func(x op.Key, y decode.Key) bool { return decode.Key(x) == y })
	}
	if len(v.Owners()) == 0 || !same(roster.Owners(), v.Owners()) {
		return fmt.Errorf("the owners are %.4x for the model, %.4x for the node", v.Owners(), roster.Owners())
	}
	for _, who := range h.people {
		if decode.Key(roster.User(who)) != v.UserOf(who) || !same(roster.Devices(who), v.Devices(who)) {
			return fmt.Errorf("the model and the node differ in the user or the devices of %s", decode.ShortID(who))
		}
	}
	for _, e := range log.Entries {
		o := h.book.Ops[e.Op.ID]
		var principal decode.Key
		if log.Principal(e) != nil {
			principal = *log.Principal(e)
		}
		if o.Rights == nil && (decode.Key(*log.User(e)) != o.User || principal != o.Principal || node.ByOwner(log, e) != o.ByOwner) {
			return fmt.Errorf("the model and the node differ in for whom %s (%s) acts", o, o.Kind)
		}
	}
	return nil
}

// membershipRule names the rule of succession or of devices that decided on an operation, or returns "".
func membershipRule(v *AuthzResult, o *Operation) string {
	r, void := o.Rights, v.IsVoid(o)
	verdict := map[bool]string{false: " stands", true: " fails"}[void]
	switch {
	case r == nil && o.User != o.Author && void && v.allows(o.RightsPast, GrantUse{write: o}):
		return "a device's write fails despite another's right"
	case r == nil && o.User != o.Author:
		return "a device's write" + verdict
	case r == nil || o.Certificate != nil:
		return ""
	case r.Appoints() && v.Forked(o) && !void:
		return "an appointment outlasts a fork"
	case r.Appoints():
		return "an appointment" + verdict
	case r.Departs && o.ByOwner:
		return "a resignation" + verdict
	case r.Departs:
		return "a member's departure" + verdict
	case r.Revoke && void && slices.ContainsFunc(v.Owners(), func(who decode.Key) bool { return slices.Contains(r.Named, who) }):
		return "a revocation loses against an owner"
	}
	return ""
}

// TestAgreementOnMembership is TestAgreement for histories in which users leave, owners change and keys become devices.
func TestAgreementOnMembership(t *testing.T) {
	all, fired := clubs(t, op.CharterV3), map[string]int{}
	count := *histories / 12
	for n := range count {
		c, draw := all[n%len(all)], rand.New(rand.NewPCG(uint64(n), 4)).IntN
		h := c.drawWith(true, draw, func(string) {})
		err := h.compare(draw)
		if err != nil {
			t.Fatalf("history %d, %+v: %v", n, h.charter, err)
		}
		s := h.book.Spaces[0]
		v := s.AuthorizeSet(CausalClosure(s.Ops...))
		strictest := v.Strictest()
		for _, o := range s.Ops {
			fired[membershipRule(v, o)]++
			if v.IsVoid(o) && !strictest.IsVoid(o) && (o.Rights == nil || !o.Rights.Revoke) {
				t.Fatalf("history %d: %s (%s) is invalidated, but not in the strictest result", n, o, o.Kind)
			}
		}
	}
	for _, rule := range slices.Sorted(maps.Keys(fired))[1:] {
		t.Logf("%-50s %d", rule, fired[rule])
	}
	for _, rule := range []string{
		"a device's write stands", "a device's write fails", "a device's write fails despite another's right",
		"an appointment stands", "an appointment fails", "an appointment outlasts a fork",
		"a resignation stands", "a resignation fails", "a member's departure stands", "a revocation loses against an owner",
	} {
		if fired[rule] < count/500 {
			t.Errorf("%s: too seldom", rule)
		}
	}
}

// TestOlderChartersKeepTheirMembership checks that they refuse what the third version adds.
func TestOlderChartersKeepTheirMembership(t *testing.T) {
	h := newClub(t, 0, 0, op.CharterV2).begin(func(string) {})
	offer := h.write(h.people[4], h.offer(5), nil, h.admitted)
	for who, d := range []op.Draft{0: h.appoint(1), 4: h.depart(4, op.None), 5: h.accept(4)} {
		if d.Kind != "" && h.write(h.people[who], d, nil, []*op.Operation{offer}) != nil {
			t.Errorf("the model admits a %s of user %d", d.Kind, who)
		}
	}
	err := h.compare(func(int) int { return 0 })
	if err != nil {
		t.Fatal(err)
	}
}
