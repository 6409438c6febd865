package journal

import (
	"bytes"
	"crypto/sha256"
	"math"
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Entry is an operation admitted at this node. It is exactly 24 bytes: another field would cost every replica 8 bytes
// per operation.
type Entry struct {
	Op     *op.Operation
	Index  uint32 // position in this node's admission order, from 0; parents come first. Never sent
	Chain  uint32 // this node's number for the chain
	Forked bool   // at or after the chain's fork; set when the fork is detected

	persistence persistence // how safely it is stored
	parentsAt   uint16      // offset of its parents in their parentTable block
	record      uint32      // record number on disk; 0 is none yet, and 1 is none yet but to be pinned
}

// Log holds the admitted operations of one space.
type Log struct {
	ID      op.SpaceID
	Genesis op.ID
	Entries []*Entry // in admission order; must not be modified

	revision     uint64
	slab         []Entry // preallocated entries
	parents      parentTable
	nextParents  []uint32               // parents of the entry being validated
	nextAuthor   *op.Key                // author of that entry
	otherAuthors map[uint32]*op.Key     // authors that differ from their chain's, after a fork at seq 1
	attributions map[uint32]Attribution // of the entries that delegates signed
	index        index
	seen         bitset // serials of operations known to be admitted
	chains       []chain
	byKey        crdt.Table // index of chains
	sorted       []uint32   // chains sorted by device and incarnation
	forks        []uint32   // forked chains, in order of detection
	refused      refusals
	local        localChain
	buffer       buffer
	genesis      *op.Operation
	records      map[op.ID]uint32 // record numbers of operations on disk but not yet admitted
	promised     bitset           // entries for which a receipt may have been given, and all their ancestors

	hasChild       bitset   // entries that are a parent, and so not heads
	headCandidates []uint32 // a superset of the heads
	headCount      int      // number of heads
	heads          []op.ID  // ascending; valid unless stale
	digest         [16]byte
	stale          bool
	ids            []byte // cached result of Inspect, for a prefix of Entries
	visited        bitset
	stack          []uint32
	closure        closure

	ancestry ancestry
	upgrades upgrades
	replaced []uint32 // see TakeReplaced

	names *queueNames // nil until the queues are reported
}

func newLog(genesis *op.Operation, lowered *limits.Lowered) *Log {
	return &Log{ID: genesis.Space, Genesis: genesis.ID, genesis: genesis, stale: true,
		refused: newRefusals(lowered), buffer: newBuffer(lowered), records: map[op.ID]uint32{}, otherAuthors: map[uint32]*op.Key{}}
}

// Count returns the number of admitted operations.
func (l *Log) Count() int { return len(l.Entries) }

// Entry returns the entry at an index below Count.
func (l *Log) Entry(i uint32) *Entry { return l.Entries[i] }

// Op returns the operation at an index below Count.
func (l *Log) Op(i uint32) *op.Operation { return l.Entries[i].Op }

// Number returns the index of an admitted operation.
func (l *Log) Number(id op.ID) (uint32, bool) { return l.index.find(id, l.Entries) }

// Author returns the identity in the first operation of an entry's chain, following prev links. It also accepts the
// entry being validated.
func (l *Log) Author(e *Entry) *op.Key {
	switch {
	case int(e.Index) == len(l.Entries):
		return l.nextAuthor
	case e.Forked && l.otherAuthors[e.Index] != nil:
		return l.otherAuthors[e.Index]
	}
	return &l.chains[e.Chain].first.Identity
}

// Get looks up an entry by its operation's id.
func (l *Log) Get(id op.ID) (*Entry, bool) {
	i, ok := l.index.find(id, l.Entries)
	if !ok {
		return nil, false
	}
	return l.Entries[i], true
}

// Has reports whether an opened operation is admitted. The fast path is by serial. The same operation under another
// serial (the store evicted it, or it has another valid signature) is found by id.
func (l *Log) Has(o *op.Operation) bool {
	if l.seen.has(o.Serial) {
		return true
	}
	if _, ok := l.index.find(o.ID, l.Entries); ok {
		l.seen.set(o.Serial)
		return true
	}
	return false
}

// Heads returns the admitted operations that are not a parent of any admitted one, ascending. The slice is valid until
// the next admission.
func (l *Log) Heads() []op.ID {
	l.refreshHeads()
	return l.heads
}

// HeadsDigest returns the first half of the SHA-256 of the heads, ascending.
func (l *Log) HeadsDigest() [16]byte {
	l.refreshHeads()
	return l.digest
}

// refreshHeads recomputes the heads if they are stale. Admissions only append candidates, so a burst costs one sort.
func (l *Log) refreshHeads() {
	if !l.stale {
		return
	}
	l.stale = false
	l.pruneHeadCandidates()
	l.heads = l.heads[:0]
	for _, i := range l.headCandidates {
		l.heads = append(l.heads, l.Entries[i].Op.ID)
	}
	slices.SortFunc(l.heads, op.ID.Compare)
	h := sha256.New()
	for i := range l.heads {
		h.Write(l.heads[i][:])
	}
	l.digest = [16]byte(h.Sum(make([]byte, 0, sha256.Size)))
}

func (l *Log) pruneHeadCandidates() {
	l.headCandidates = slices.DeleteFunc(l.headCandidates, l.hasChild.has)
}

// Inspect returns the result of step.InspectOps: the ids of all admitted operations. It merges new ids into the
// previous result, and returns the same bytes if there are none. They must not be modified.
func (l *Log) Inspect() []byte { return l.InspectUsing(new([]byte)) }

// InspectUsing is like Inspect, but builds the result in a scratch buffer, which it may grow and does not keep.
func (l *Log) InspectUsing(scratch *[]byte) []byte {
	if len(l.ids) == 1+32*len(l.Entries) {
		return l.ids
	}
	old := l.ids[min(1, len(l.ids)):]
	fresh := make([]op.ID, 0, len(l.Entries)-len(old)/32)
	for _, e := range l.Entries[len(old)/32:] {
		fresh = append(fresh, e.Op.ID)
	}
	slices.SortFunc(fresh, op.ID.Compare)
	ids := append(slices.Grow((*scratch)[:0], 1+32*len(l.Entries)), step.InspectLayout)
	for i := range fresh {
		n := sort.Search(len(old)/32, func(k int) bool { return bytes.Compare(old[32*k:32*k+32], fresh[i][:]) > 0 })
		ids = append(append(ids, old[:32*n]...), fresh[i][:]...)
		old = old[32*n:]
	}
	*scratch = append(ids, old...)
	l.ids = op.Intern(*scratch)
	return l.ids
}

// Tips returns the tip of each chain, ascending by device and incarnation. The tip of a forked chain is just before the
// fork, since later seqs are ambiguous.
func (l *Log) Tips() []wire.ChainTip {
	if len(l.sorted) != len(l.chains) {
		l.sorted = l.sorted[:0]
		for i := range l.chains {
			l.sorted = append(l.sorted, uint32(i))
		}
		slices.SortFunc(l.sorted, func(a, b uint32) int { return l.chains[a].key().compare(l.chains[b].key()) })
	}
	tips := make([]wire.ChainTip, 0, len(l.chains))
	for _, i := range l.sorted {
		c := &l.chains[i]
		tips = append(tips, wire.ChainTip{Device: c.first.Device, Incarnation: c.first.Incarnation, Seq: c.unforkedSeq()})
	}
	return tips
}

// Since returns the entries that a peer with these tips lacks, parents first, limited to max operations and about
// maxBytes. Tips cannot distinguish the branches of a forked chain, so all forked entries from the index branches on
// are included, but only after the other entries have had room. A list of wire.MaxChains tips is partial: it says
// nothing about chains outside the range from its first to its last tip.
func (l *Log) Since(tips []wire.ChainTip, branches uint32, max, maxBytes int) []*Entry {
	have := make([]uint64, len(l.chains))
	if n := len(tips); n == wire.MaxChains {
		from, to := chainKey{tips[0].Device, tips[0].Incarnation}, chainKey{tips[n-1].Device, tips[n-1].Incarnation}
		for i := range l.chains {
			k := l.chains[i].key()
			behind, before := k.compare(from) >= 0, k.compare(to) <= 0
			if from.compare(to) <= 0 && !(behind && before) || !behind && !before {
				have[i] = math.MaxUint64
			}
		}
	}
	for i := range tips {
		if c, ok := l.chainOf(chainKey{tips[i].Device, tips[i].Incarnation}); ok {
			have[c] = tips[i].Seq
		}
	}
	first := uint32(len(l.Entries)) // the first entry that the peer may lack
	for i := range l.chains {
		c := &l.chains[i]
		if have[i] = min(have[i], c.unforkedSeq()); have[i] < uint64(len(c.bySeq)) {
			first = min(first, c.bySeq[have[i]])
		}
		if len(c.extra) > 0 {
			first = min(first, c.extra[0])
		}
	}
	var out []*Entry
	for _, forked := range []bool{false, true} {
		if forked && len(l.forks) == 0 {
			break
		}
		for _, e := range l.Entries[first:] {
			if e.Forked != forked || e.Op.Seq <= have[e.Chain] || forked && e.Index < branches {
				continue
			}
			if max--; max < 0 {
				break
			}
			if maxBytes -= len(e.Op.Bytes); maxBytes < 0 && len(out) > 0 {
				break
			}
			out = append(out, e)
		}
	}
	if len(l.forks) > 0 {
		slices.SortFunc(out, func(a, b *Entry) int { return int(int64(a.Index) - int64(b.Index)) })
	}
	return out
}

// reserve returns the next entry, which is not admitted yet.
func (l *Log) reserve() *Entry {
	if len(l.slab) == 0 {
		l.slab = make([]Entry, min(127, max(8, len(l.Entries)/4))) // 127 entries and the allocator's header fill 3 KiB
	}
	e := &l.slab[0]
	*e = Entry{Index: uint32(len(l.Entries))}
	return e
}

// admit makes the reserved entry permanent.
func (l *Log) admit(e *Entry) {
	l.slab = l.slab[1:]
	l.parents.add(e, l.nextParents)
	l.Entries = append(l.Entries, e)
	l.index.add(e.Op.ID, l.Entries)
	l.seen.set(e.Op.Serial)
	l.trackUpgrades(e)
	for _, c := range l.nextParents {
		if !l.hasChild.has(c) {
			l.hasChild.set(c)
			l.headCount--
		}
	}
	l.headCount++
	if l.headCandidates = append(l.headCandidates, e.Index); len(l.headCandidates) > 2*l.headCount+64 {
		l.pruneHeadCandidates()
	}
	l.stale = true
}
