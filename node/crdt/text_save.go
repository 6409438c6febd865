package crdt

import (
	"cmp"
	"encoding/binary"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Save encodes the state of a text. It also returns the operations that the state refers to by number: first all that
// wrote to the text, in order of arrival, then others that a mark or an early deletion refers to. LoadText restores the
// text from both, and saving it again yields the same bytes. The content of hidden characters is omitted, since their
// operations have it.
//
// In the encoding, characters are numbered by operation and then by offset. A version byte is followed by
// length-prefixed columns. Numbers are varints, signed ones are zigzag-encoded, and RLE means run-length encoded:
//
//	head     number of effective writes; element and property name, unless there are only marks
//	chains   identity, device and incarnation, in order of first operation
//	links    each operation's chain; RLE
//	seqs     its seq, minus one and the seq of the chain's previous operation; signed, RLE
//	sizes    its number of characters in this text; RLE
//	voids    whether it is invalidated; RLE
//	pieces   for each operation whose offsets here are not 0, 1, 2, …: the number of operations since the last such
//	         one, its number of ranges, and for each range the gap before it and its length
//	runs     lengths of the runs: characters that were each inserted after the previous one, with one right origin
//	places   for each run, the distance back to its left neighbour among the lower-numbered characters
//	origins  for each run whose origins are not these neighbours (after concurrent edits): the number of runs since
//	         the last such one, and the distance back to each origin; signed
//	hidden   alternating lengths of ranges of undeleted and deleted characters
//	again    for each deleted character, its number of deletions minus one; RLE
//	text     the content of the visible characters, in document order
//	waits    insertions that wait for an origin: operation, mutation, edit
//	late     deletions that arrived before some of their characters: the target operation, then the deleting
//	         operation, offset and length
//	marks    operation and mutation of each effective mark, in last-writer order
//
// As in Yjs and Automerge, each column holds one kind of number. Origins are mostly implicit, because a character's
// origins are its neighbours unless there were concurrent edits.
func (t *Text) Save() (state []byte, ops []op.ID) {
	s := saver{t: t, number: make([]char, t.chars()+1), chars: make([]char, 1, t.chars()+1), extra: map[op.ID]uint64{}}
	s.put(colHead, uint64(t.writes))
	if t.count() > 0 {
		s.columns[colHead] = append(append(s.columns[colHead], t.target.Element[:]...), t.target.Prop...)
	}
	s.operations()
	s.places()
	s.deletions()
	s.rest()
	state = []byte{saveVersion}
	for _, c := range s.columns {
		state = append(binary.AppendUvarint(state, uint64(len(c))), c...)
	}
	return state, s.ops
}

// saveVersion is the version of the encoding.
const saveVersion = 1

type saver struct {
	t       *Text
	columns [columns][]byte
	ops     []op.ID
	extra   map[op.ID]uint64 // numbers of referenced operations that did not write to the text
	number  []char           // each char's number in the encoding
	chars   []char           // the inverse of number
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
	var links, seqs, sizes, voids rleWriter
	last, irregular := make([]uint64, len(t.chains)), uint32(0)
	for i := range t.count() {
		s.ops = append(s.ops, *t.id(i))
		o := t.peek(i)
		chain, seq := t.chainPos(i)
		links.add(uint64(chain))
		seqs.add(zigzag(int64(seq - last[chain] - 1)))
		last[chain] = seq
		voids.add(boolToUint(o.void))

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
			s.put(colPieces, uint64(i-irregular), uint64(len(ranges)/2))
			s.put(colPieces, ranges...)
			irregular = i + 1
		}
	}
	s.columns[colLinks], s.columns[colSeqs], s.columns[colSizes], s.columns[colVoids] = links.end(), seqs.end(), sizes.end(), voids.end()
}

func boolToUint(b bool) uint64 {
	if b {
		return 1
	}
	return 0
}

// places finds each character's neighbours among the lower-numbered ones, by unlinking characters from the highest
// down.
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
	begun, same, behind := char(1), uint64(0), char(0) // the run's start, runs since explicit origins, its right origin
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
	var again rleWriter
	hidden, in := uint64(0), false
	for c := 1; c < len(s.chars); {
		x := s.chars[c]
		r := &t.runs[t.runOf[x]]
		n := 1 // chars of one run that are consecutive in both numberings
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

// rest writes the columns that only marks, Byzantine authors or out-of-order operations fill.
func (s *saver) rest() {
	t := s.t
	waits := t.waits.all()
	slices.SortFunc(waits, editRef.compare)
	for _, p := range waits {
		s.put(colWaits, uint64(p.op), uint64(p.mutation), uint64(p.edit))
	}
	for _, id := range slices.SortedFunc(maps.Keys(t.earlyDeletes), op.ID.Compare) {
		for _, d := range t.earlyDeletes[id] {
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
