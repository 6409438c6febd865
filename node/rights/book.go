package rights

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// book is one space with the names behind its numbers.
type book struct {
	*space
	log     *journal.Log
	numbers map[op.Key]uint32
	authors []uint32        // by chain of the journal: of its first operation
	spent   []uint64        // by entry, under a quota: bytes of the writes of its chain up to it
	members []op.Membership // of the genesis, ascending; most of them never do a thing, and get no number
	scratch statement
	judged  *op.Operation // that scratch is of; nil if of none that was read whole
}

func (r *Rights) book(l *journal.Log) *book {
	if r.last != nil && r.last.log == l {
		return r.last
	}
	b, ok := r.books[l]
	if !ok {
		b = &book{log: l, numbers: map[op.Key]uint32{}}
		b.space = newSpace(b)
		r.books[l] = b
	}
	r.last = b
	return b
}

// try begins a judgement.
func (b *book) try() {
	b.trial = trial{on: true, sets: len(b.sets.all), people: len(b.people)}
}

// forget drops what a judgement brought by which nothing was admitted: people whom nobody knows, and sets.
func (b *book) forget() {
	t := b.trial
	b.trial, b.judged = trial{}, nil
	for _, p := range b.people[t.people:] {
		delete(b.numbers, p.key)
	}
	b.people = b.people[:t.people]
	b.sets.forget(t.sets)
}

// catchUp learns what the journal admitted since: it may admit several operations before anyone asks for their effect.
func (b *book) catchUp() {
	fresh := b.log.Entries[b.learned:]
	if b.judged != nil && (len(fresh) == 0 || fresh[0].Op != b.judged) {
		b.forget() // the journal had something else against it
	}
	b.trial.on = false
	for _, e := range fresh {
		s := &b.scratch
		if e.Op != b.judged { // it is what Judge has just read, for the most part
			if s = b.state(e); !b.read(s, e.Op.Kind, e.Op.Args) {
				panic("rights: an operation was admitted that breaks the rules of its kind")
			}
		}
		b.learn(s)
		if b.charter.Quota != 0 {
			b.spent = append(b.spent, s.spent+cost(e.Op))
		}
		if int(e.Chain) == len(b.authors) {
			b.authors = append(b.authors, s.author)
		}
		b.judged = nil
	}
}

// state puts an entry in numbers, all but what its arguments say. It is overwritten by the next call.
func (b *book) state(e *journal.Entry) *statement {
	s := &b.scratch
	b.judged = nil
	*s = statement{causes: b.log.AppendCauses(s.causes[:0], e), clock: e.Op.Clock, id: e.Op.ID}
	if e.Op.Seq > 1 {
		for _, c := range s.causes {
			if b.log.Entries[c].Op.ID == e.Op.Prev {
				s.author, _, _ = b.signed(c)
				if b.charter.Quota != 0 {
					s.spent = b.spent[c]
				}
				return s
			}
		}
	}
	s.author = b.number(*b.log.Author(e))
	return s
}

func (b *book) signed(i uint32) (author, chain, seq uint32) {
	e := b.log.Entries[i]
	if author = b.authors[e.Chain]; e.Forked { // a branch may begin with another identity
		author = b.numbers[*b.log.Author(e)]
	}
	return author, e.Chain, uint32(e.Op.Seq)
}

func (b *book) line(chain uint32) []uint32 { return b.log.Line(chain) }

func (b *book) operation(i uint32) *op.Operation { return b.log.Op(i) }

func (b *book) deed(i uint32) *op.Deed { return b.log.Op(i).Deed(b.among(i)) }

// among finds operations among some entries and what these follow.
func (b *book) among(tops ...uint32) func(op.ID) *op.Operation {
	return func(id op.ID) *op.Operation {
		i, held := b.log.Number(id)
		if held && slices.ContainsFunc(tops, func(top uint32) bool { return i == top || i < top && b.log.Before(i, top) }) {
			return b.log.Op(i)
		}
		return nil
	}
}

// read fills in what the kind and its arguments say.
func (b *book) read(s *statement, kind string, args []byte) (ok bool) {
	switch kind {
	case op.SpaceCreate:
		genesis := b.log.Op(0)
		if !bytes.Equal(args, genesis.Args) {
			return false
		}
		s.deed = founds
		b.members, b.charter = genesis.Founders, genesis.Charter
		for x := range b.people {
			b.people[x].founder = b.founder(b.people[x].key)
		}
	case op.RightsTime, op.RightsEpoch:
		s.deed = deedOf(kind)
		s.tick, ok = op.TickOf(args)
		return ok
	case op.RightsGrant, op.RightsRevoke, op.RightsDelegate, op.RightsRecall:
		c, ok := op.ChangeOf(kind, args)
		if !ok {
			return false
		}
		s.deed, s.terms = deedOf(kind), c.Terms
		for _, k := range c.Who {
			s.named = append(s.named, b.number(k))
			if c.Role != None {
				s.roles = append(s.roles, c.Role)
			}
		}
	}
	return true
}

// number is the number of an identity.
func (b *book) number(k op.Key) uint32 {
	x, ok := b.numbers[k]
	if !ok {
		x = uint32(len(b.people))
		b.numbers[k] = x
		b.people = append(b.people, person{key: k, founder: b.founder(k)})
	}
	return x
}

// founder is the role that the genesis gives to an identity.
func (b *book) founder(k op.Key) Role {
	i, ok := slices.BinarySearchFunc(b.members, k, func(m op.Membership, k op.Key) int { return m.Identity.Compare(k) })
	if !ok {
		return None
	}
	return b.members[i].Role
}
