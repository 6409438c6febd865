package model

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"hash/crc32"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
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
	folded   []foldedOp       // likewise; only its memory is kept
	latest   []latestVersion  // by number
	lensed   container.Bitset // the elements whose type has a lens
	times    timeCache
}

// latestVersion is an element as the last state that had it left it. Successive states differ in few elements.
type latestVersion struct {
	writers writers
	visible *ElementVersion // or nil
}

type storedElement struct {
	id       decode.ElementID
	number   int
	versions []*ElementVersion
}

// writers identifies a set of operations, their times, what they lack and the invalidated ones, by a sum of parts of their ids.
type writers [2]uint64

// asWriter returns what an operation adds to the sum.
func (o *foldedOp) asWriter() writers {
	part := o.ID[:16]
	if o.void {
		part = o.ID[16:]
	}
	for _, index := range o.placeholders {
		mixed := sha256.Sum256(append(slices.Clip(part), byte(index)))
		part = mixed[:16]
	}
	w := writers{binary.LittleEndian.Uint64(part), (binary.LittleEndian.Uint64(part[8:]) | 1) * uint64(2*o.time+1)}
	if o.held != o.Operation {
		w[0] *= 2*uint64(crc32.ChecksumIEEE([]byte(o.held.lacking))) + 1
	}
	return w
}

// ElementVersion is an element as some operations leave it.
type ElementVersion struct {
	Number    int    // of the element in its space
	Encoded   []byte // its entry in the canonical state; nil if it is not visible
	Decoded   any    // the *views.Element of the entry; nil until a checker needs it
	writers   writers
	retracted *ElementVersion // see applyRetractions; nil until it is needed
}

// opFacts is what every fold needs to know about an operation.
type opFacts struct {
	reading *spec.Reading // from which the rest follows; decryption replaces it
	schema  uint8         // of its kind; 0 if no release applies it
	idle    bool
	written []int // the numbers of its elements
	rules   []ruleVerdict

	sources    []source
	mayRetract bool        // it may cause or cancel a retraction
	within     *Checkpoint // the first on its branch to cover the operation, if it is known to cover all that this refers to
	rooms      roomFacts
}

// factsOf returns the facts of an operation of the space.
func (s *Space) factsOf(o *Operation) *opFacts {
	if o.facts == nil || o.facts.reading != o.Reading {
		s.deriveFacts(o)
	}
	return o.facts
}

func (s *Space) deriveFacts(o *Operation) {
	reading := o.ToSpec().Reading
	f := &opFacts{reading: reading, schema: s.vocabulary.SchemaOf(o.Kind), idle: reading.Idle(), sources: o.sources(), rooms: s.roomFactsOf(o)}
	if uint64(f.schema) != o.Header.Schema {
		f.schema = 0
	}
	for _, id := range reading.Written() {
		f.written = append(f.written, s.elements.numberOf(id))
	}
	for _, x := range o.Changes() {
		if x.Code == DeleteElement || x.Restores || x.editedBy(o) != nil {
			f.mayRetract = true
		}
		if x.Code <= CreateRelation && slices.ContainsFunc(s.vocabulary.Lenses, func(l Lens) bool { return l.Type == x.Name }) {
			s.elements.lensed.Add(s.elements.numberOf(x.Element))
		}
	}
	o.facts = f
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
	t.latest = append(t.latest, latestVersion{})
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
			w := o.asWriter()
			for _, n := range o.facts.written {
				t.writers[n][0] += w[0]
				t.writers[n][1] += w[1]
			}
		}
	}
	var missing container.Bitset
	for n, w := range t.writers {
		if w == (writers{}) || w == t.latest[n].writers {
			continue
		}
		if v := t.elements[n].find(w); v != nil {
			t.setLatest(v)
		} else {
			missing.Add(n)
		}
	}
	err := t.fold(missing, ops, known)
	if err != nil {
		return nil, err
	}
	versions := make([]*ElementVersion, len(t.elements))
	for n, w := range t.writers {
		if w != (writers{}) {
			versions[n] = t.latest[n].visible
		}
	}
	return versions, nil
}

// fold has the specs compute new versions of some elements.
func (t *elementStore) fold(missing container.Bitset, ops []foldedOp, known func(kind string) bool) error {
	lacksVersion := func(n int) bool { return missing.Has(n) || t.writers[n] == writers{} }
	var needed []spec.Op
	for _, o := range ops {
		if o.facts.idle || slices.ContainsFunc(o.facts.written, lacksVersion) { // idle ones may be errors
			needed = append(needed, o.toSpec())
		}
	}
	entries, err := spec.Entries(needed, known, func(id [33]byte) bool {
		n, isStored := t.numbers[id]
		return isStored && missing.Has(n)
	})
	if err != nil {
		return err
	}
	for _, n := range missing.Members() {
		v := &ElementVersion{Number: n, Encoded: entries[t.elements[n].id], writers: t.writers[n]}
		t.elements[n].keep(v)
		t.setLatest(v)
	}
	return nil
}

func (t *elementStore) setLatest(v *ElementVersion) {
	t.latest[v.Number] = latestVersion{writers: v.writers}
	if v.Encoded != nil {
		t.latest[v.Number].visible = v
	}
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
