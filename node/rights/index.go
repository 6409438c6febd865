package rights

import (
	"bytes"
	"hash/maphash"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// index is the rights index of one space. It connects the space's numbered operations and identities to the journal's
// entries and keys.
type index struct {
	*space
	log        *journal.Log
	numbers    identityNumbers
	authors    []uint32             // by journal chain: the author of its first operation
	spent      []uint64             // by entry, under a quota: bytes written in its chain up to and including it
	founders   []op.Membership      // from the genesis, sorted; most never act and get no identity number
	forces     map[uint32]ownersAct // the forced certificates, by entry
	erasures   Erasures
	scratch    opSummary
	authorized *op.Operation // the operation that scratch describes, if it passed Judge; otherwise nil
}

func (r *Rights) indexOf(l *journal.Log) *index {
	if r.last != nil && r.last.log == l {
		return r.last
	}
	b, ok := r.indexes[l]
	if !ok {
		b = &index{log: l, numbers: identityNumbers{seed: maphash.MakeSeed()}}
		b.space = newSpace(b)
		b.erasures = Erasures{rights: r, log: l}
		r.indexes[l] = b
	}
	r.last = b
	return b
}

// beginTrial starts a tentative authorization, which rollback can undo.
func (b *index) beginTrial() {
	b.settleNumbers()
	b.trial = trial{on: true, sets: len(b.sets.all), identities: len(b.identities)}
}

// rollback drops the identities and sets that a trial added, when it admitted nothing.
func (b *index) rollback() {
	t := b.trial
	b.trial, b.authorized = trial{}, nil
	for _, p := range b.identities[t.identities:] {
		delete(b.numbers.recent, p.key)
	}
	b.identities = b.identities[:t.identities]
	b.sets.truncate(t.sets)
}

// catchUp indexes the entries admitted since the last call. The journal may admit several operations before their
// effect is requested.
func (b *index) catchUp() {
	fresh := b.log.Entries[b.count:]
	if b.authorized != nil && (len(fresh) == 0 || fresh[0].Op != b.authorized) {
		b.rollback() // the journal refused it for another reason
	}
	b.trial.on = false
	for _, e := range fresh {
		s := &b.scratch
		if e.Op != b.authorized { // usually Judge has just parsed it
			if s = b.summarize(e); !b.parseArgs(s, e.Op.Kind, e.Op.Args) {
				panic("rights: an operation was admitted that breaks the rules of its kind")
			}
		}
		b.indexUpgrade(e)
		b.indexCheckpoints(e, s.parents)
		b.add(s)
		b.attribute(e, s.author)
		if b.charter.Quota != 0 {
			if b.hasQuota(s.author, b.runs.of(e.Index).set) {
				s.spent += b.cost(e.Op, s.v1)
			}
			b.spent = append(b.spent, s.spent)
		}
		if int(e.Chain) == len(b.authors) {
			b.authors = append(b.authors, s.author)
		}
		b.authorized = nil
	}
}

// summarize converts an entry to an opSummary, without the fields that come from its arguments. The next call
// overwrites the result.
func (b *index) summarize(e *journal.Entry) *opSummary {
	s := &b.scratch
	b.authorized = nil
	*s = opSummary{parents: b.log.AppendCauses(s.parents[:0], e), clock: e.Op.Clock, id: e.Op.ID}
	s.v1 = b.log.VersionOf(e.Index) == op.CharterV1
	s.free = b.isFree(e.Op.Kind, e.Op.Mutations, s.v1)
	s.underV3 = !b.log.BeforeUpgrade(e.Index)
	if e.Op.Seq > 1 {
		for _, c := range s.parents {
			if b.log.Entries[c].Op.ID == e.Op.Prev {
				s.author, _, _ = b.origin(c)
				if b.charter.Quota != 0 {
					s.spent = b.spent[c]
				}
				return s
			}
		}
	}
	s.author = b.identityNumber(*b.log.Author(e))
	return s
}

func (b *index) origin(i uint32) (author, chain, seq uint32) {
	e := b.log.Entries[i]
	if author = b.authors[e.Chain]; e.Forked { // a fork's branch may begin with another identity
		author, _ = b.numberOf(*b.log.Author(e))
	}
	return author, e.Chain, uint32(e.Op.Seq)
}

func (b *index) line(chain uint32) []uint32 { return b.log.Line(chain) }

func (b *index) operation(i uint32) *op.Operation { return b.log.Op(i) }

func (b *index) deed(i uint32) *op.Deed { return b.outerDeed(b.log.Entry(i), i) }

// lookupInPast returns a function that finds operations among the given entries and their causal past.
func (b *index) lookupInPast(heads ...uint32) func(op.ID) *op.Operation {
	return func(id op.ID) *op.Operation {
		i, stored := b.log.Number(id)
		if stored && slices.ContainsFunc(heads, func(top uint32) bool { return i == top || i < top && b.log.Before(i, top) }) {
			return b.log.Op(i)
		}
		return nil
	}
}

// parseArgs fills in the fields that come from the kind and its arguments, and reports whether these are valid.
func (b *index) parseArgs(s *opSummary, kind string, args []byte) (ok bool) {
	switch kind {
	case op.SpaceCreate:
		genesis := b.log.Op(0)
		if !bytes.Equal(args, genesis.Args) {
			return false
		}
		s.kind = kindGenesis
		b.founders, b.charter = genesis.Founders, genesis.Charter
		b.foundingOwners = 0
		for _, m := range b.founders {
			if m.Role == Owner {
				b.foundingOwners++
			}
		}
		for x := range b.identities {
			b.identities[x].founder = b.founderRole(b.identities[x].key)
		}
	case op.RightsTime, op.RightsEpoch:
		s.kind = opKindOf(kind)
		s.tick, ok = op.TickOf(args)
		return ok
	case op.RightsGrant, op.RightsRevoke, op.RightsDelegate, op.RightsRecall:
		c, ok := op.ChangeOf(kind, args)
		if !ok {
			return false
		}
		s.kind, s.terms = opKindOf(kind), c.Terms
		if c.Role == None && !s.v1 {
			s.keeps, s.terms = op.RemainderOf(args)
		}
		for _, k := range c.Who {
			s.targets = append(s.targets, b.identityNumber(k))
			if s.kind == kindGrant || s.kind == kindDelegate {
				s.roles = append(s.roles, c.Role)
			}
		}
		if s.underV3 {
			s.parseSuccession(args)
			s.toDevice = s.kind == kindDelegate && op.IsToDevice(args)
		}
	case op.RightsAccept:
		user, ok := op.AcceptedUser(args)
		s.kind, s.user, s.linksTo = kindAccept, &user, b.identityNumber(user)
		return ok
	}
	return true
}

// isAcceptance reports whether an operation is a well-formed rights.accept. No release checks that when it opens one.
func isAcceptance(o *op.Operation) bool {
	schema, _ := op.SchemaOf(op.RightsAccept)
	_, wellFormed := op.AcceptedUser(o.Args)
	return wellFormed && o.Schema == schema && len(o.Mutations) == 0
}

// founderRole returns the role that the genesis gives to an identity.
func (b *index) founderRole(k op.Key) Role {
	i, ok := slices.BinarySearchFunc(b.founders, k, func(m op.Membership, k op.Key) int { return m.Identity.Compare(k) })
	if !ok {
		return None
	}
	return b.founders[i].Role
}

// IndexedIdentities returns the number of identities in the indexes of the given spaces.
func (r *Rights) IndexedIdentities(logs []*journal.Log) (n int) {
	for _, l := range logs {
		if b := r.indexes[l]; b != nil {
			n += len(b.identities)
		}
	}
	return n
}
