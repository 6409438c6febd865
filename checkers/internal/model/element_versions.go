package model

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"hash/crc32"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// maxVersions is how many versions of one element are kept for later states.
const maxVersions = 16

// elementStore lets the reference states of a space share their work. An element's entry in the state depends only on the
// operations that write to it, on their times, and on which of them are invalidated. So the specs fold it once for each such
// combination.
type elementStore struct {
	numbers  map[decode.ElementID]int
	elements []*storedElement // by number
	sorted   []*storedElement // by id; it lacks the newest until Fold needs them
	writers  []writers        // by number, of the state that is being folded
	times    timeCache
}

type storedElement struct {
	id       decode.ElementID
	number   int
	lensed   bool // its type has a lens
	versions []*ElementVersion
}

// writers identifies a set of operations, their times, what they lack and the invalidated ones, by a sum of parts of their ids.
type writers [2]uint64

func (w *writers) add(o foldedOp) {
	part := o.ID[:16]
	if o.void {
		part = o.ID[16:]
	}
	for _, index := range o.placeholders {
		mixed := sha256.Sum256(append(slices.Clip(part), byte(index)))
		part = mixed[:16]
	}
	w[0] += binary.LittleEndian.Uint64(part) * (2*uint64(crc32.ChecksumIEEE([]byte(o.held.lacking))) + 1)
	w[1] += (binary.LittleEndian.Uint64(part[8:]) | 1) * uint64(2*o.time+1)
}

// ElementVersion is an element as some operations leave it.
type ElementVersion struct {
	Number  int    // of the element in its space
	Encoded []byte // its entry in the canonical state; nil if it is not visible
	Decoded any    // the *views.Element of the entry; nil until a checker needs it
	writers writers
}

// opFacts is what every fold needs to know about an operation.
type opFacts struct {
	reading *spec.Reading // from which the rest follows; decryption replaces it
	schema  uint8         // of its kind; 0 if no release applies it
	idle    bool
	written []int // the numbers of its elements
	rules   []ruleVerdict
}

// factsOf returns the facts of an operation of the space.
func (s *Space) factsOf(o *Operation) *opFacts {
	if o.facts != nil && o.facts.reading == o.Reading {
		return o.facts
	}
	reading := o.ToSpec().Reading
	f := &opFacts{reading: reading, schema: s.vocabulary.SchemaOf(o.Kind), idle: reading.Idle()}
	if uint64(f.schema) != o.Header.Schema {
		f.schema = 0
	}
	for _, id := range reading.Written() {
		f.written = append(f.written, s.elements.numberOf(id))
	}
	for _, x := range o.Changes() {
		if x.Code <= CreateRelation && slices.ContainsFunc(s.vocabulary.Lenses, func(l Lens) bool { return l.Type == x.Name }) {
			number := s.elements.numberOf(x.Element)
			s.elements.elements[number].lensed = true
		}
	}
	o.facts = f
	return f
}

func (t *elementStore) numberOf(id decode.ElementID) int {
	number, known := t.numbers[id]
	if known {
		return number
	}
	if t.numbers == nil {
		t.numbers = map[decode.ElementID]int{}
	}
	number = len(t.elements)
	t.numbers[id] = number
	t.elements = append(t.elements, &storedElement{id: id, number: number})
	return number
}

// ElementNumber returns the index of an element in ReferenceState.Elements. A state may have fewer elements.
func (s *Space) ElementNumber(id decode.ElementID) (number int, known bool) {
	number, known = s.elements.numbers[id]
	return number, known
}

// foldedOp is an operation that the specs fold for a state.
type foldedOp struct {
	*Operation
	held *Operation // see OpSet.CopyOf
	void bool
	time int64

	placeholders []int // see markPlaceholders
}

func (o foldedOp) toSpec() spec.Op {
	x := o.held.ToSpec()
	x.Void, x.Time = o.void, o.time
	x.Placeholders = o.placeholders
	return x
}

// versions returns the versions of the elements after some operations, by number. It has nil for those that are not visible.
func (t *elementStore) versions(ops []foldedOp, schema uint8, known func(kind string) bool) ([]*ElementVersion, error) {
	t.writers = append(t.writers[:0], make([]writers, len(t.elements))...)
	for _, o := range ops {
		if o.facts.schema <= schema {
			for _, n := range o.facts.written {
				t.writers[n].add(o)
			}
		}
	}
	versions, missing := make([]*ElementVersion, len(t.elements)), map[[33]byte]bool{}
	for n, w := range t.writers {
		if w == (writers{}) {
			continue
		}
		versions[n] = t.elements[n].find(w)
		if versions[n] == nil {
			missing[t.elements[n].id] = true
		}
	}
	var needed []spec.Op
	for _, o := range ops {
		if o.facts.idle || slices.ContainsFunc(o.facts.written, func(n int) bool { return versions[n] == nil }) { // idle ones may be errors
			needed = append(needed, o.toSpec())
		}
	}
	entries, err := spec.Entries(needed, known, func(id [33]byte) bool { return missing[id] })
	if err != nil {
		return nil, err
	}
	for n, w := range t.writers {
		if versions[n] == nil && w != (writers{}) {
			versions[n] = &ElementVersion{Number: n, Encoded: entries[t.elements[n].id], writers: w}
			t.elements[n].keep(versions[n])
		}
		if versions[n] != nil && versions[n].Encoded == nil {
			versions[n] = nil
		}
	}
	return versions, nil
}

func (e *storedElement) find(w writers) *ElementVersion {
	for _, v := range slices.Backward(e.versions) {
		if v.writers == w {
			return v
		}
	}
	return nil
}

func (e *storedElement) keep(v *ElementVersion) {
	if len(e.versions) == maxVersions {
		e.versions = slices.Delete(e.versions, 0, 1)
	}
	e.versions = append(e.versions, v)
}

// encode returns the canonical state that has some versions.
func (t *elementStore) encode(versions []*ElementVersion) []byte {
	if len(t.sorted) < len(t.elements) {
		t.sorted = append(t.sorted, t.elements[len(t.sorted):]...)
		slices.SortFunc(t.sorted, func(a, b *storedElement) int { return bytes.Compare(a.id[:], b.id[:]) })
	}
	entries := [][]byte{nil}
	for _, e := range t.sorted {
		if e.number < len(versions) && versions[e.number] != nil {
			entries = append(entries, versions[e.number].Encoded)
		}
	}
	entries[0] = decode.Encode(len(entries) - 1)
	entries[0][0] |= majorArray << 5
	return bytes.Join(entries, nil)
}
