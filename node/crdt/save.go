package crdt

import (
	"cmp"
	"encoding/binary"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Save gives the state of a text as bytes, and the operations that these name by number: first all that wrote to it, as they
// came, then others that a mark or a deletion ahead of its characters speaks of. LoadText makes the text of both again, and
// saved it gives the same bytes. What hidden characters say is left out: their operations tell it.
//
// Here characters are numbered by operation, then by offset. A byte for the version is followed by columns, each behind its
// length; numbers are varints, the signed ones zigzag, and "repeated" is a number with how often it comes in a row:
//
//	head     effective writes; element and name of the property, if anything but marks came
//	chains   identity, device, incarnation, by first operation
//	links    chain of each operation; repeated
//	seqs     its seq, less that of the chain's operation before it and one; signed, repeated
//	sizes    how many characters it has here; repeated
//	voids    whether it is void; repeated
//	pieces   operations whose offsets here are not 0, 1, 2, …: how many others since the last such one; how many ranges, and of each
//	         how many offsets are between it and the one before, and how many are in it
//	runs     lengths of the runs of characters of which each was put behind the one before, with one right origin
//	places   for each run how far behind its neighbour on the left it was numbered, of those with lower numbers
//	origins  runs whose origins are not these neighbours (somebody else wrote there at once): how many others since the last such
//	         one, and how far before the run either origin was numbered; signed
//	hidden   how many characters in a row are not deleted, then how many are, and so on
//	again    of each deleted character how many deletions it has more; repeated
//	text     what the visible characters say, in order
//	waits    insertions that wait for an anchor: operation, mutation, edit
//	late     deletions that came before some of their characters: whose these are, then operation, offset, length
//	marks    operation and mutation of each that is effective, ascending by last writer
//
// It is the layout of others (Yjs, Automerge) in that each column holds numbers of one kind. That characters are put between
// neighbours, unless two write at once, is what saves the origins.
func (t *Text) Save() (state []byte, ops []op.ID) {
	s := saver{t: t, number: make([]char, t.chars()+1), chars: make([]char, 1, t.chars()+1), extra: map[op.ID]uint64{}}
	s.put(colHead, uint64(t.writes))
	if t.count() > 0 {
		s.columns[colHead] = append(append(s.columns[colHead], t.home.Element[:]...), t.home.Prop...)
	}
	s.operations()
	s.places()
	s.deletions()
	s.rest()
	state = []byte{saved}
	for _, c := range s.columns {
		state = append(binary.AppendUvarint(state, uint64(len(c))), c...)
	}
	return state, s.ops
}

// saved is the version of the layout.
const saved = 1

type saver struct {
	t       *Text
	columns [columns][]byte
	ops     []op.ID
	extra   map[op.ID]uint64 // numbers of those that did not write
	number  []char           // of each char, here
	chars   []char           // by number
}

func (s *saver) put(column int, numbers ...uint64) {
	for _, n := range numbers {
		s.columns[column] = binary.AppendUvarint(s.columns[column], n)
	}
}

func (s *saver) operations() {
	t := s.t
	for i := range t.chains {
		c := &t.chains[i]
		s.columns[colChains] = append(append(s.columns[colChains], c.author[:]...), c.device[:]...)
		s.put(colChains, c.incarnation)
	}
	var links, seqs, sizes, voids tally
	last, odd := make([]uint64, len(t.chains)), uint32(0)
	for i := range t.count() {
		s.ops = append(s.ops, *t.id(i))
		o := t.peek(i)
		chain, seq := t.link(i)
		links.add(uint64(chain))
		seqs.add(zigzag(int64(seq - last[chain] - 1)))
		last[chain] = seq
		voids.add(flag(o.void))

		pieces := append([]piece{o.first}, o.rest()...)
		slices.SortFunc(pieces, func(a, b piece) int { return cmp.Compare(a.offset, b.offset) })
		size, end := uint32(0), uint32(0)
		var ranges []uint64
		for _, p := range pieces {
			for k := range p.n {
				s.number[p.base+char(k)] = char(len(s.chars))
				s.chars = append(s.chars, p.base+char(k))
			}
			if n := len(ranges); n > 0 && p.offset == end {
				ranges[n-1] += uint64(p.n)
			} else if p.n > 0 {
				ranges = append(ranges, uint64(p.offset-end), uint64(p.n))
			}
			size, end = size+p.n, p.offset+p.n
		}
		sizes.add(uint64(size))
		if len(ranges) > 2 || len(ranges) > 0 && ranges[0] > 0 {
			s.put(colPieces, uint64(i-odd), uint64(len(ranges)/2))
			s.put(colPieces, ranges...)
			odd = i + 1
		}
	}
	s.columns[colLinks], s.columns[colSeqs], s.columns[colSizes], s.columns[colVoids] = links.end(), seqs.end(), sizes.end(), voids.end()
}

func flag(b bool) uint64 {
	if b {
		return 1
	}
	return 0
}

// places finds the neighbours of each character among those with lower numbers by taking out the highest one after the other.
func (s *saver) places() {
	t, n := s.t, char(len(s.chars))
	before, after := make([]char, n), make([]char, n)
	last := char(0)
	for r := t.firstRun(); r != 0; r = t.next(r) {
		for c := t.runs[r].start; c <= t.runs[r].end(); c++ {
			k := s.number[c]
			before[k], after[last], last = last, k, k
		}
	}
	for c := n - 1; c > 0; c-- {
		after[before[c]], before[after[c]] = after[c], before[c]
	}
	begun, same, behind := char(1), uint64(0), char(0) // the run, those since one with other origins, and its right origin
	for c := char(1); c < n; c++ {
		x := s.chars[c]
		left, right := s.number[t.leftOf(x)], s.number[t.rightOf(x)]
		if c > 1 && before[c] == c-1 && left == c-1 && right == behind && !t.isLeft(x) {
			continue
		}
		if c > 1 {
			s.put(colRuns, uint64(c-begun))
		}
		begun, behind = c, right
		s.put(colPlaces, uint64(c-1-before[c]))
		if same++; left != before[c] || right != after[c] {
			s.put(colOrigins, same-1, zigzag(int64(c)-int64(left)), zigzag(int64(c)-int64(right)))
			same = 0
		}
	}
	if n > 1 {
		s.put(colRuns, uint64(n-begun))
	}
}

func (s *saver) deletions() {
	t := s.t
	var again tally
	hidden, in := uint64(0), false
	for c := 1; c < len(s.chars); {
		x := s.chars[c]
		r := &t.runs[t.where[x]]
		n := 1 // chars that are successive here and there, of one run
		for c+n < len(s.chars) && s.chars[c+n] == x+char(n) && x+char(n) <= r.end() {
			n++
		}
		if r.deletions > 0 != in {
			s.put(colHidden, hidden)
			hidden, in = 0, !in
		}
		hidden += uint64(n)
		for range n {
			if in {
				again.add(uint64(r.deletions - 1))
			}
		}
		c += n
	}
	if in {
		s.put(colHidden, hidden)
	}
	s.columns[colAgain] = again.end()
	t.each(func(text string) { s.columns[colText] = append(s.columns[colText], text...) })
}

// rest writes what is there only if somebody marks or lies, or if operations come before their causes.
func (s *saver) rest() {
	t := s.t
	waits := t.waits.all()
	slices.SortFunc(waits, pending.compare)
	for _, p := range waits {
		s.put(colWaits, uint64(p.op), uint64(p.mutation), uint64(p.edit))
	}
	for _, id := range slices.SortedFunc(maps.Keys(t.late), op.ID.Compare) {
		for _, d := range t.late[id] {
			s.put(colLate, s.numberOf(id), uint64(d.op), uint64(d.offset), uint64(d.n))
		}
	}
	for _, m := range t.marks {
		s.put(colMarks, s.numberOf(m.op.ID), uint64(m.index))
	}
}

func (s *saver) numberOf(id op.ID) uint64 {
	if i, ok := s.t.find(&id); ok {
		return uint64(i)
	}
	n, ok := s.extra[id]
	if !ok {
		n = uint64(len(s.ops))
		s.extra[id] = n
		s.ops = append(s.ops, id)
	}
	return n
}
