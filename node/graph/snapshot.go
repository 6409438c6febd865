package graph

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"unicode"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/lens"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// snapshot holds the parts of a graph that are expensive to rebuild, as CBOR: long texts and the full-text index. Other
// values and indexes point into the operations, and are rebuilt by applying them. An operation is identified by its
// rank by (clock, id) among the applied ones, since the next boot admits them in a different order.
type snapshot struct {
	Heads  []op.ID  // the snapshot covers their causal closure
	Of     [32]byte // hash of the applied operations in that closure
	Void   []uint32
	Texts  []savedText
	Index  *savedIndex
	Folded *savedIndex `cbor:",omitempty"` // takes the place of Index if the graph folds, so that no release loads the other's words
	Times  []byte      `cbor:",omitempty"` // hash of the operations' times, which decide the values in Index
}

type savedText struct {
	Element op.Element
	Prop    string
	State   []byte
	Ops     []int32 // ranks, delta-encoded
}

type savedIndex struct {
	Props    []string
	Words    []string // ascending
	Mentions []uint32 // per element: operation, mutation index and count; then that many (word, property, frequency)
}

// snapshotLayout must change with the snapshot format, and with the definition of a word.
const snapshotLayout = "lgos-snapshot-1, Unicode " + unicode.Version

// Authored is an admitted operation and the identity of its author.
type Authored struct {
	Op     *op.Operation
	Author *op.Key
}

func (a Authored) compare(b Authored) int {
	if c := cmp.Compare(a.Op.Clock, b.Op.Clock); c != 0 {
		return c
	}
	return a.Op.ID.Compare(b.Op.ID)
}

// sortAndHash sorts operations by rank and returns a hash of their ids, of the payloads that they lack, and of the lenses, on
// which the indexed words depend.
func sortAndHash(ops []Authored, lenses lens.Set) [32]byte {
	slices.SortFunc(ops, Authored.compare)
	h := sha256.New()
	h.Write([]byte(snapshotLayout))
	for _, l := range lenses {
		h.Write([]byte(l.String()))
	}
	for _, x := range ops {
		h.Write(x.Op.ID[:])
		for i := range x.Op.Payloads {
			if x.Op.Payloads[i].Bytes == nil {
				h.Write([]byte{byte(i)})
			}
		}
	}
	return [32]byte(h.Sum(nil))
}

// Save returns a snapshot of a graph that has applied exactly the causal closure of heads. It holds the full-text index
// and the texts with at least minLen visible characters, and is nil if there is neither. It costs O(n log n) in the
// number of operations. It leaves out private operations, and the index if that has their words.
func (g *Graph) Save(heads []op.ID, minLen int) []byte {
	s := snapshot{Heads: heads}
	var texts []*crdt.Text
	for e := range g.elements() {
		if x := g.stateOf(e); x != nil {
			for _, p := range x.props {
				if t, ok := p.value.(*crdt.Text); ok && t.Len() >= minLen {
					texts, s.Texts = append(texts, t), append(s.Texts, savedText{Element: *x.id, Prop: g.names[p.name]})
				}
			}
		}
	}
	withIndex := g.fullText != nil && !g.private
	if len(texts) == 0 && !withIndex {
		return nil
	}
	var ops []Authored
	for n := range uint32(64 * len(g.applied[0])) {
		if g.applied.has(n) && g.log.Op(n).Scope.IsZero() {
			ops = append(ops, Authored{Op: g.log.Op(n)})
		}
	}
	s.Of = sortAndHash(ops, g.lenses)
	ranks := make(map[op.ID]uint32, len(ops))
	for i, x := range ops {
		if ranks[x.Op.ID] = uint32(i); g.void.has(g.number(x.Op)) {
			s.Void = append(s.Void, uint32(i))
		}
	}
	for i, t := range texts {
		s.Texts[i].save(t, ranks)
	}
	s.Texts = slices.DeleteFunc(s.Texts, func(t savedText) bool { return t.State == nil })
	if withIndex {
		s.Index, s.Times = g.saveIndex(ranks), g.hashTimes(ops)
	}
	if g.Folds() {
		s.Index, s.Folded = nil, s.Index
	}
	b, err := cbor.Marshal(&s)
	if err != nil {
		panic(err)
	}
	return b
}

// save leaves State nil if a Byzantine author made the text refer to an operation that was never applied.
func (s *savedText) save(t *crdt.Text, ranks map[op.ID]uint32) {
	state, ids := t.Save()
	last := uint32(0)
	for _, id := range ids {
		at, ok := ranks[id]
		if !ok {
			return
		}
		s.Ops, last = append(s.Ops, int32(at-last)), at
	}
	s.State = state
}

func (g *Graph) saveIndex(ranks map[op.ID]uint32) *savedIndex {
	g.fullText.refresh(g)
	s := &savedIndex{Words: slices.Sorted(maps.Keys(g.fullText.words))}
	props := map[symbol]uint32{}
	for e := range g.elements() {
		all := g.fullText.byElement[e]
		if len(all) == 0 {
			continue
		}
		s.Mentions = append(s.Mentions, ranks[g.id(e).Op()], uint32(g.id(e).Index()), uint32(len(all)))
		// Inspecting a graph interns symbols, so the output must not depend on their order.
		for _, m := range slices.SortedFunc(slices.Values(all), func(a, b termCount) int {
			return cmp.Or(cmp.Compare(a.text, b.text), cmp.Compare(g.names[a.prop], g.names[b.prop]))
		}) {
			if _, known := props[m.prop]; !known {
				props[m.prop], s.Props = uint32(len(s.Props)), append(s.Props, g.names[m.prop])
			}
			word, _ := slices.BinarySearch(s.Words, m.text)
			s.Mentions = append(s.Mentions, uint32(word), props[m.prop], m.n)
		}
	}
	return s
}

var errSnapshot = errors.New("graph: a snapshot names what is not there")

// Load restores a snapshot into an empty graph, without replaying its long texts or tokenizing for the full-text index.
// past returns the causal closure of the heads, or nothing. Afterwards Apply, SetVoid and Revive add later changes, and
// may repeat earlier ones. Load fails if operations are missing or this release applies a different subset of them; the
// graph is then unusable.
func (g *Graph) Load(saved []byte, past func(heads []op.ID) []Authored) error {
	var s snapshot
	mode, err := cbor.DecOptions{MaxArrayElements: math.MaxInt32}.DecMode()
	if err == nil {
		err = mode.Unmarshal(saved, &s)
	}
	if err != nil {
		return fmt.Errorf("graph: a snapshot: %w", err)
	}
	ops := slices.DeleteFunc(past(s.Heads), func(x Authored) bool { return !g.projects(x.Op) })
	if g.Folds() {
		s.Index = s.Folded
	}
	if sortAndHash(ops, g.lenses) != s.Of {
		if sortAndHash(ops, nil) != s.Of {
			return errors.New("graph: a snapshot is of other operations, or of another layout")
		}
		s.Index = nil // a release without lenses wrote it: its texts are right, but its words may not be
	}
	g.loaded = map[crdt.Value]bool{}
	for i := range s.Texts {
		if err := g.loadText(&s.Texts[i], ops); err != nil {
			return err
		}
	}
	for i, x := range ops {
		_, void := slices.BinarySearch(s.Void, uint32(i))
		g.Apply(x.Op, *x.Author, void)
	}
	g.loaded = nil
	if g.fullText == nil || s.Index == nil || !bytes.Equal(s.Times, g.hashTimes(ops)) {
		return nil
	}
	return g.loadIndex(s.Index, ops)
}

func (g *Graph) loadText(s *savedText, ops []Authored) error {
	ids, at, limit := make([]op.ID, len(s.Ops)), uint32(0), uint64(0)
	for i, step := range s.Ops {
		if at += uint32(step); at >= uint32(len(ops)) {
			return errSnapshot
		}
		ids[i], limit = ops[at].Op.ID, limit+uint64(max(len(ops[at].Op.Body), ops[at].Op.Size()))
	}
	t, err := crdt.LoadText(s.State, ids, func(id op.ID) *op.Operation {
		n, _ := g.log.Number(id) // only operations in ids are looked up
		return g.log.Op(n)
	}, int(min(limit, math.MaxInt32)))
	if err != nil {
		return err
	}
	id := s.Element
	x, p := g.materialize(g.element(&id)), property{t, g.symbol(s.Prop), g.kinds[op.Text]}
	place, duplicate := g.findProperty(x.props, p.name, p.kind)
	if duplicate {
		return errSnapshot
	}
	x.props, g.loaded[t] = slices.Insert(x.props, place, p), true
	return nil
}

func (g *Graph) loadIndex(s *savedIndex, ops []Authored) error {
	l := &textIndex{words: make(map[string]*word, len(s.Words)), byElement: map[uint32][]termCount{}}
	words := make([]word, len(s.Words))
	for rest := s.Mentions; len(rest) > 0; {
		if len(rest) < 3 || rest[0] >= uint32(len(ops)) || rest[2] >= uint32(len(rest)/3) {
			return errSnapshot
		}
		id := op.ElementOf(ops[rest[0]].Op.ID, uint8(rest[1]))
		e, ok := g.find(&id)
		if !ok || !g.live(e) {
			return errSnapshot
		}
		all := make([]termCount, rest[2])
		for i := range all {
			if rest = rest[3:]; rest[0] >= uint32(len(words)) || rest[1] >= uint32(len(s.Props)) {
				return errSnapshot
			}
			all[i] = termCount{&words[rest[0]], g.symbol(s.Props[rest[1]]), rest[2]}
			all[i].elements = append(all[i].elements, e)
		}
		l.byElement[e], rest = all, rest[3:]
	}
	for i, text := range s.Words {
		w := &words[i]
		slices.Sort(w.elements)
		w.text, w.elements, l.words[text] = text, slices.Compact(w.elements), w
	}
	g.fullText = l
	return nil
}
