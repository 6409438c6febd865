package rights

import (
	"math"
	"math/bits"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// A quota caps the bytes that one identity writes (SEC-2; I16). A write is refused if the earlier writes in its chain
// have spent its allowance. New chains are free, however, and admission cannot see concurrent ones. So a write is also
// void if all of its author's earlier writes in (clock, id) order, void or not, have spent the allowance. Further
// operations never undo that, except for a checkpoint: the writes that it covers come before all others.
//
// From op.CharterV2 on, the key shares of a sealed space and of private rooms are free. Others decide how many a member must
// sign, and so could spend its quota. A share with mutations is charged like any write, so the quota still bounds the graph.

// cost returns the bytes that an operation is charged. It is a function of the id, which fixes header and body, since
// all signatures have the same length.
func (s *space) cost(o *op.Operation, underV1 bool) uint64 {
	if o.IsRights() || s.isFree(o.Kind, o.Mutations, underV1) {
		return 0
	}
	return uint64(o.Size())
}

// costOf is cost for an indexed operation.
func (s *space) costOf(i uint32) uint64 { return s.cost(s.source.operation(i), s.underV1(i)) }

// isFree reports whether a write is exempt from the quota.
func (s *space) isFree(kind string, mutations []op.Mutation, underV1 bool) bool {
	if kind == op.RightsCheckpoint || kind == op.RightsErasure {
		return true
	}
	isShare := kind == op.KeysPrivate || kind == op.KeysShare && s.charter.Secrecy != op.Plain
	return isShare && !underV1 && len(mutations) == 0
}

// hasQuota reports whether a quota applies to what an identity writes after a set of rights operations.
func (s *space) hasQuota(x, set uint32) bool {
	return s.charter.Quota != 0 && !s.ownsAt(x, set)
}

// renewal returns the operation that begins the highest epoch in a set, or nil if there is none.
func (s *space) renewal(set uint32) (highest *rightsOp) {
	for _, k := range s.ticks {
		if r := &s.rightsOps[k]; r.kind == kindEpoch && s.sets.all[set].has(k) && (highest == nil || r.tick > highest.tick) {
			highest = r
		}
	}
	return highest
}

// allowance returns one quota, plus one for each epoch up to the highest that the set has begun.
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

// allowanceLeft returns an identity's allowance less what its final writes have spent.
func (s *space) allowanceLeft(x, set uint32) uint64 {
	allowance := s.allowance(set)
	return allowance - min(allowance, s.effect.final.spent[x])
}

// account returns an identity's account over the evaluated operations that are not final.
func (s *space) account(x uint32) account {
	if int(x) >= len(s.effect.accounts) {
		return nil
	}
	return s.effect.accounts[x]
}

// charge adds a write to its author's account and voids the writes that then exceed their allowance.
func (s *space) charge(i uint32, o *opInfo) {
	f, write := &s.effect, s.source.operation(i)
	if s.isFree(write.Kind, write.Mutations, s.underV1(i)) {
		return
	}
	f.accounts = grow(f.accounts, o.author)
	f.accounts[o.author].insert(charge{write, i, uint32(s.costOf(i)), s.allowanceLeft(o.author, o.set)}, func(at uint32) {
		f.overQuota.set(at)
		f.mark(at, true)
	})
}

// exhausted reports whether an identity has spent its allowance.
func (s *space) exhausted(x uint32) bool {
	return s.hasQuota(x, s.known) && s.account(x).total() >= s.allowanceLeft(x, s.known)
}

// HasSpentQuota reports whether the quota forbids a write of a kind to an identity that has a role for writing.
func (r *Rights) HasSpentQuota(l *journal.Log, identity op.Key, kind string) bool {
	if l.Op(0).Charter.Quota == 0 || op.OfRights(kind) || r.Role(l, identity) < Member {
		return false
	}
	b := r.indexOf(l)
	b.catchUp()
	b.beginTrial()
	defer b.rollback()
	return b.exhausted(b.identityNumber(identity))
}

// Renewal implements journal.Bursar. It returns the newest certificate and, under a quota, the operation that began the
// highest epoch.
func (r *Rights) Renewal(l *journal.Log) (ids []op.ID) {
	b := r.indexOf(l)
	b.catchUp()
	if b.checkpoints != nil {
		ids = append(ids, l.Op(b.checkpoints.Added().Latest.Entry).ID)
	}
	highest := b.renewal(b.known)
	if highest != nil && b.charter.Quota != 0 {
		ids = append(ids, highest.id)
	}
	return ids
}

// Affords implements journal.Bursar.
func (r *Rights) Affords(l *journal.Log, e *journal.Entry, pending []*op.Operation) bool {
	if l.Op(0).Charter.Quota == 0 || e.Op.IsRights() {
		return true
	}
	b := r.indexOf(l)
	b.catchUp()
	b.beginTrial()
	defer b.rollback()
	s := b.summarize(e)
	past := b.past(s.parents)
	if !b.hasQuota(s.author, past) { // an owner, who gets a quota by resigning
		i := slices.IndexFunc(pending, resigns)
		if i < 0 {
			return true
		}
		pending = pending[i+1:]
	}
	var pendingBytes uint64
	for _, o := range pending {
		pendingBytes += b.cost(o, b.stillV1())
	}
	return s.free || b.account(s.author).fits(e.Op, b.allowanceLeft(s.author, past), pendingBytes)
}
