package rights

import (
	"hash/maphash"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// identity holds what the index knows about one identity. Every replica has one for each author, so it is small.
type identity struct {
	*mentions // may be shared; change only the result of space.mention
	key       op.Key
	lastChain uint32 // 1 + the last evaluated chain that it began, or 0; see chainsOf
	founder   Role   // its role in the genesis
}

// mentions is where rights operations name an identity. Most founders have none.
type mentions struct {
	grants                []roleGrant // grants without terms that name it
	revokes               []uint32    // including demotions
	demoted               bool        // one of revokes is a demotion
	scopedGrants, recalls []uint32    // rights operations that name it
	delegates             []uint32    // identities to which it has delegated
	acceptances           []uint32    // its own
}

// identity returns the record with number x, growing the table if necessary.
func (s *space) identity(x uint32) *identity {
	for len(s.identities) <= int(x) {
		s.identities = appendTight(s.identities, identity{mentions: &s.unmentioned})
	}
	return &s.identities[x]
}

// mention is identity for a caller that changes its mentions.
func (s *space) mention(x uint32) *identity {
	p := s.identity(x)
	if p.mentions == &s.unmentioned {
		p.mentions = new(mentions)
	}
	return p
}

// appendTight is append with an eighth of spare capacity, where that may double it.
func appendTight[T any](s []T, x T) []T {
	if len(s) == cap(s) {
		s = append(slices.Grow([]T(nil), len(s)+len(s)/8+1), s...)
	}
	return append(s, x)
}

// identityNumbers finds identities by their keys.
type identityNumbers struct {
	seed    maphash.Seed
	table   crdt.Table        // cannot drop an entry
	settled uint32            // how many it has
	recent  map[op.Key]uint32 // the others, which rollback may drop
}

// numberOf returns the number of an identity, if it has one.
func (b *index) numberOf(k op.Key) (uint32, bool) {
	t := &b.numbers
	if x, found := t.recent[k]; found {
		return x, true
	}
	return t.table.Find(maphash.Bytes(t.seed, k[:]), func(x uint32) bool { return b.identities[x].key == k })
}

// identityNumber returns the number of an identity, assigning one if it is new.
func (b *index) identityNumber(k op.Key) uint32 {
	if x, found := b.numberOf(k); found {
		return x
	}
	x := uint32(len(b.identities))
	p := b.identity(x)
	p.key, p.founder = k, b.founderRole(k)
	if b.numbers.recent == nil {
		b.numbers.recent = map[op.Key]uint32{}
	}
	b.numbers.recent[k] = x
	return x
}

// settleNumbers makes the numbers of all identities permanent.
func (b *index) settleNumbers() {
	t := &b.numbers
	hashOf := func(x uint32) uint64 { return maphash.Bytes(t.seed, b.identities[x].key[:]) }
	for ; int(t.settled) < len(b.identities); t.settled++ {
		t.table.Add(hashOf(t.settled), hashOf)
	}
	t.recent = nil
}
