package graph

import (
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
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// snapshot is what it takes work to make of a graph: long texts and the full-text index, as CBOR. The other values and indexes point
// into the operations, and are made as these are handed over. An operation is named by its rank by (clock, id) among those that were
// applied, since the next life admits them in another order.
type snapshot struct {
	Heads []op.ID  // whose causal past it is of
	Of    [32]byte // fingerprint of what was applied of that
	Void  []uint32
	Texts []savedText
	Index *savedIndex
}

type savedText struct {
	Element op.Element
	Prop    string
	State   []byte
	Ops     []int32 // each less the one before
}

type savedIndex struct {
	Props    []string
	Words    []string // ascending
	Mentions []uint32 // of an element its operation, its index there and how many it has; then of each the word, the property and how often
}

// layout changes with that of a snapshot, and with what counts as a word.
const layout = "lgos-snapshot-1, Unicode " + unicode.Version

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

// rank sorts operations, and gives their fingerprint.
func rank(ops []Authored) [32]byte {
	slices.SortFunc(ops, Authored.compare)
	h := sha256.New()
	h.Write([]byte(layout))
	for _, x := range ops {
		h.Write(x.Op.ID[:])
	}
	return [32]byte(h.Sum(nil))
}

// Save gives a snapshot of a graph that was handed the causal past of these heads, and nothing else: its full-text index, and the
// texts of so many visible characters or more. It is nil if there is neither. It costs O(n log n) in the operations.
func (g *Graph) Save(heads []op.ID, long int) []byte {
	s := snapshot{Heads: heads}
	var texts []*crdt.Text
	for e := range g.elements() {
		if x := g.body(e); x != nil {
			for _, p := range x.props {
				if t, ok := p.value.(*crdt.Text); ok && t.Len() >= long {
					texts, s.Texts = append(texts, t), append(s.Texts, savedText{Element: *x.id, Prop: g.names[p.name]})
				}
			}
		}
	}
	if len(texts) == 0 && g.words == nil {
		return nil
	}
	var ops []Authored
	for n := range uint32(64 * len(g.applied[0])) {
		if g.applied.has(n) {
			ops = append(ops, Authored{Op: g.log.Op(n)})
		}
	}
	s.Of = rank(ops)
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
	if g.words != nil {
		s.Index = g.saveIndex(ranks)
	}
	b, err := cbor.Marshal(&s)
	if err != nil {
		panic(err)
	}
	return b
}

// save leaves no state of a text in which a liar named what was never applied.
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
	g.words.refresh(g)
	s := &savedIndex{Words: slices.Sorted(maps.Keys(g.words.words))}
	props := map[symbol]uint32{}
	for e := range g.elements() {
		all := g.words.of[e]
		if len(all) == 0 {
			continue
		}
		s.Mentions = append(s.Mentions, ranks[g.id(e).Op()], uint32(g.id(e).Index()), uint32(len(all)))
		// Who inspects a graph makes symbols, so that their order must not show.
		for _, m := range slices.SortedFunc(slices.Values(all), func(a, b mention) int {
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

// Load makes an empty graph the one that was saved, without replay of its long texts and without reading for words. Past gives the
// operations in the causal past of some heads, or none. Apply, SetVoid and Revive then bring what came since, and may
// repeat the rest. It is an error if operations are missing, or if this kernel projects others of them; the graph is of no use then.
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
	if rank(ops) != s.Of {
		return errors.New("graph: a snapshot is of other operations, or of another layout")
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
	if g.words == nil || s.Index == nil {
		return nil
	}
	return g.loadIndex(s.Index, ops)
}

func (g *Graph) loadText(s *savedText, ops []Authored) error {
	ids, at, most := make([]op.ID, len(s.Ops)), uint32(0), uint64(0)
	for i, step := range s.Ops {
		if at += uint32(step); at >= uint32(len(ops)) {
			return errSnapshot
		}
		ids[i], most = ops[at].Op.ID, most+uint64(len(ops[at].Op.Body))
	}
	t, err := crdt.LoadText(s.State, ids, func(id op.ID) *op.Operation {
		n, _ := g.log.Number(id) // it asks for none but these
		return g.log.Op(n)
	}, int(min(most, math.MaxInt32)))
	if err != nil {
		return err
	}
	id := s.Element
	x, p := g.open(g.element(&id)), property{t, g.symbol(s.Prop), g.kinds[op.Text]}
	place, twice := g.findProperty(x.props, p.name, p.kind)
	if twice {
		return errSnapshot
	}
	x.props, g.loaded[t] = slices.Insert(x.props, place, p), true
	return nil
}

func (g *Graph) loadIndex(s *savedIndex, ops []Authored) error {
	l := &lexicon{words: make(map[string]*word, len(s.Words)), of: map[uint32][]mention{}}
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
		all := make([]mention, rest[2])
		for i := range all {
			if rest = rest[3:]; rest[0] >= uint32(len(words)) || rest[1] >= uint32(len(s.Props)) {
				return errSnapshot
			}
			all[i] = mention{&words[rest[0]], g.symbol(s.Props[rest[1]]), rest[2]}
			all[i].elements = append(all[i].elements, e)
		}
		l.of[e], rest = all, rest[3:]
	}
	for i, text := range s.Words {
		w := &words[i]
		slices.Sort(w.elements)
		w.text, w.elements, l.words[text] = text, slices.Compact(w.elements), w
	}
	g.words = l
	return nil
}
