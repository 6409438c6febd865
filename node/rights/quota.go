package rights

import (
	"math"
	"math/bits"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// A quota caps the bytes that one identity writes (SEC-2; I16). A write is refused if those before it in its chain have spent its
// allowance. Chains cost nothing, and admission cannot see those beside it: so a write is also void if all of its author's that come
// before it by (clock, id) have, void or not. More operations never undo that.

// cost is a function of the id: that fixes header and body, and all signatures are of one length.
func cost(o *op.Operation) uint64 {
	if o.IsRights() {
		return 0
	}
	return uint64(len(o.Bytes))
}

// rationed tells whether an identity is held to a quota.
func (s *space) rationed(x uint32) bool { return s.charter.Quota != 0 && s.people[x].founder != Owner }

// renewal is the rule that begins the highest epoch of a set; nil if none does.
func (s *space) renewal(set uint32) (highest *rule) {
	for _, k := range s.ticks {
		if r := &s.rules[k]; r.deed == begins && s.sets.all[set].has(k) && (highest == nil || r.tick > highest.tick) {
			highest = r
		}
	}
	return highest
}

// allowance is one quota, and one more for each epoch up to the highest that a set of rules has begun.
func (s *space) allowance(set uint32) uint64 {
	epoch := op.Tick(0)
	if r := s.renewal(set); r != nil {
		epoch = r.tick
	}
	high, renewed := bits.Mul64(s.charter.Quota, uint64(epoch))
	sum, carry := bits.Add64(renewed, s.charter.Quota, 0)
	if high|carry != 0 {
		return math.MaxUint64
	}
	return sum
}

// account is that of an identity, by all that was taken into account.
func (s *space) account(x uint32) account {
	if int(x) >= len(s.effect.accounts) {
		return nil
	}
	return s.effect.accounts[x]
}

// charge enters a write in its author's account, and voids what is beyond its allowance then.
func (s *space) charge(i uint32, o *slot) {
	f, write := &s.effect, s.ledger.operation(i)
	f.accounts = grow(f.accounts, o.author)
	f.accounts[o.author].enter(expense{write, i, uint32(cost(write)), s.allowance(o.set)}, func(at uint32) {
		f.beyond.set(at)
		f.mark(at, true)
	})
}

// exhausted tells whether somebody has spent her allowance.
func (s *space) exhausted(x uint32) bool {
	return s.rationed(x) && s.account(x).total() >= s.allowance(s.known)
}

// Renewal implements journal.Bursar: under a quota it names what began the highest epoch.
func (r *Rights) Renewal(l *journal.Log) []op.ID {
	if l.Op(0).Charter.Quota == 0 {
		return nil
	}
	b := r.book(l)
	b.catchUp()
	if highest := b.renewal(b.known); highest != nil {
		return []op.ID{highest.id}
	}
	return nil
}

// Affords implements journal.Bursar.
func (r *Rights) Affords(l *journal.Log, e *journal.Entry, pending []*op.Operation) bool {
	if l.Op(0).Charter.Quota == 0 || e.Op.IsRights() {
		return true
	}
	b := r.book(l)
	b.catchUp()
	b.try()
	defer b.forget()
	var unsaved uint64
	for _, o := range pending {
		unsaved += cost(o)
	}
	s := b.state(e)
	return !b.rationed(s.author) || b.account(s.author).fits(e.Op, b.allowance(b.past(s.causes)), unsaved)
}
