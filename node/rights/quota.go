package rights

import (
	"cmp"
	"math"
	"math/bits"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// A quota caps the bytes that one identity writes (SEC-2; I16). A write is refused if those before it in its chain have spent its
// allowance. Chains cost nothing, and admission cannot see those beside it: so a write is also void if all of its author's that come
// before it by (clock, id) have, void or not. More operations never undo that.
//
// Every write counts whole, key shares too: a kind is its writer's word, and what one member cannot share any other does, or an owner.

// expense is a write of somebody who is held to the quota.
type expense struct {
	op        *op.Operation
	at        uint32 // its number
	before    uint64 // bytes of its author's earlier ones
	allowance uint64
}

// account is the expenses of one identity, by (clock, id).
type account []expense

func (a account) total() uint64 {
	if len(a) == 0 {
		return 0
	}
	return a[len(a)-1].before + cost(a[len(a)-1].op)
}

// cost is a function of the id: that fixes header and body, and all signatures are of one length.
func cost(o *op.Operation) uint64 {
	if o.IsRights() {
		return 0
	}
	return uint64(len(o.Bytes))
}

// rationed tells whether an identity is held to a quota.
func (s *space) rationed(x uint32) bool { return s.charter.Quota != 0 && s.people[x].founder != Owner }

// allowance is one quota, and one more for each epoch up to the highest that a set of rules has begun.
func (s *space) allowance(set uint32) uint64 {
	epoch := op.Tick(0)
	for _, k := range s.ticks {
		if r := &s.rules[k]; r.deed == begins && s.sets.all[set].has(k) {
			epoch = max(epoch, r.tick)
		}
	}
	high, renewed := bits.Mul64(s.charter.Quota, uint64(epoch))
	sum, carry := bits.Add64(renewed, s.charter.Quota, 0)
	if high|carry != 0 {
		return math.MaxUint64
	}
	return sum
}

// charge enters a write in its author's account, and voids what is beyond its allowance then. It costs by her writes that come later.
func (s *space) charge(i uint32, o *slot) {
	f, write := &s.effect, s.ledger.operation(i)
	f.accounts = grow(f.accounts, o.author)
	a := f.accounts[o.author]
	n, _ := slices.BinarySearchFunc(a, write, func(e expense, w *op.Operation) int {
		return cmp.Or(cmp.Compare(e.op.Clock, w.Clock), e.op.ID.Compare(w.ID))
	})
	a = slices.Insert(a, n, expense{write, i, a[:n].total(), s.allowance(o.set)})
	f.accounts[o.author] = a
	for k, size := n, cost(write); k < len(a); k++ {
		e := &a[k]
		if k > n {
			e.before += size
		}
		if e.before >= e.allowance && !f.beyond.has(e.at) {
			f.beyond.set(e.at)
			f.mark(e.at, true)
		}
	}
}

// exhausted tells whether somebody has spent her allowance, by all that was taken into account and by what she has signed since.
func (s *space) exhausted(x uint32, pending []*op.Operation) bool {
	if !s.rationed(x) {
		return false
	}
	var total uint64
	if int(x) < len(s.effect.accounts) {
		total = s.effect.accounts[x].total()
	}
	for _, o := range pending {
		total += cost(o)
	}
	return total >= s.allowance(s.known)
}

// spentBefore is the bytes of the writes before an operation in its chain. Where the node rehearses its own, some are not admitted yet.
func (b *book) spentBefore(o *op.Operation) (total uint64) {
	for prev := b.log.Unsaved(o.Prev); prev != nil; prev = b.log.Unsaved(o.Prev) {
		o, total = prev, total+cost(prev)
	}
	if i, held := b.log.Number(o.Prev); held {
		total += b.spent[i]
	}
	return total
}
