package journal

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

type chainKey struct {
	device      [32]byte
	incarnation uint64
}

func (k chainKey) compare(o chainKey) int {
	if c := bytes.Compare(k.device[:], o.device[:]); c != 0 {
		return c
	}
	return cmp.Compare(k.incarnation, o.incarnation)
}

// chain holds the operations that one device wrote to one space under one incarnation.
type chain struct {
	first *op.Operation // the first one admitted; gives device, incarnation and author
	bySeq []uint32      // the first entry admitted at each seq, from 1; no gaps, since prev is admitted first
	extra []uint32      // entries admitted later at an occupied seq, in order
	fork  uint64        // the lowest seq with two operations, or 0
}

func (c *chain) key() chainKey { return chainKey{c.first.Device, c.first.Incarnation} }

// unforkedSeq returns the highest seq up to which every seq has exactly one operation.
func (c *chain) unforkedSeq() uint64 {
	if c.fork > 0 {
		return c.fork - 1
	}
	return uint64(len(c.bySeq))
}

// Fork is an equivocation: a chain has two operations with the same seq. All its entries from that seq on are marked
// Forked.
type Fork struct {
	Chain       uint32
	Device      op.Key
	Incarnation uint64
	Seq         uint64 // the lowest seq with two operations
}

// Forks returns the forked chains in the order in which this node detected them.
func (l *Log) Forks() []Fork {
	var out []Fork
	for _, i := range l.forks {
		c := &l.chains[i]
		out = append(out, Fork{i, c.first.Device, c.first.Incarnation, c.fork})
	}
	return out
}

// Line returns the index of the first entry admitted at each seq of a chain, from 1. The slice only grows, and must not
// be modified.
func (l *Log) Line(chain uint32) []uint32 { return l.chains[chain].bySeq }

// Branches returns the indices of a chain's entries from seq on, in admission order.
func (l *Log) Branches(chain uint32, seq uint64) []uint32 {
	c := &l.chains[chain]
	var out []uint32
	if seq = max(seq, 1); seq <= uint64(len(c.bySeq)) {
		out = append(out, c.bySeq[seq-1:]...)
	}
	for _, i := range c.extra {
		if l.Entries[i].Op.Seq >= seq {
			out = append(out, i)
		}
	}
	slices.Sort(out)
	return out
}

// link adds an admitted entry to its chain. It returns the entry that already had the same seq, if any.
func (l *Log) link(e *Entry) (conflict *Entry) {
	c := &l.chains[e.Chain]
	seq := e.Op.Seq
	if seq == uint64(len(c.bySeq))+1 {
		c.bySeq = append(c.bySeq, e.Index)
	} else {
		conflict = l.Entries[c.bySeq[seq-1]]
		c.extra = append(c.extra, e.Index)
		if c.fork == 0 {
			l.forks = append(l.forks, e.Chain)
		}
		if c.fork == 0 || seq < c.fork {
			c.fork = seq
			for _, i := range l.Branches(e.Chain, seq) {
				l.Entries[i].Forked = l.Entries[i].Op.ID != l.Genesis
			}
		}
	}
	e.Forked = c.fork > 0 && seq >= c.fork && e.Op.ID != l.Genesis
	if e.Forked && *l.nextAuthor != c.first.Identity {
		l.otherAuthors[e.Index] = l.nextAuthor
	}
	return conflict
}

// chainNumber returns the number of an operation's chain, and creates the chain if it is new.
func (l *Log) chainNumber(o *op.Operation, prev *Entry) uint32 {
	if prev != nil {
		return prev.Chain
	}
	key := chainKey{o.Device, o.Incarnation}
	i, ok := l.chainOf(key)
	if !ok {
		i = uint32(len(l.chains))
		l.chains = append(l.chains, chain{first: o})
		l.byKey.Add(l.chainHash(key), func(c uint32) uint64 { return l.chainHash(l.chains[c].key()) })
	}
	return i
}

// chainOf looks up the number of a chain.
func (l *Log) chainOf(k chainKey) (uint32, bool) {
	return l.byKey.Find(l.chainHash(k), func(c uint32) bool { return l.chains[c].key() == k })
}

// chainHash is salted like the index, because authors choose their own incarnations.
func (l *Log) chainHash(k chainKey) uint64 {
	id := op.ID(k.device)
	binary.LittleEndian.PutUint64(id[8:], k.incarnation)
	return l.index.hash(&id)
}
