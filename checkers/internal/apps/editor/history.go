package editor

import (
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// The actions of changes, as node/internal/apps/document numbers them.
const (
	create = iota + 1
	move
	nest
	retype
	merge
	remove
	align
	addCell
	addColumn
	removeColumn
	keep
	undo
	redo
	accept
)

// change is what an operation records about a document's structure.
type change struct {
	action       uint8
	blocks, seen []apps.ID
	to           apps.ID
	before       bool
	data         []byte
}

// decodedOnce returns what a function decodes from an operation about an element. Callers must not change the result.
func decodedOnce[T any](o *model.Operation, e apps.ID, read func(*model.Operation, apps.ID) T) T {
	kept := model.Decoded[map[apps.ID]T](o)
	value, known := (*kept)[e]
	if known {
		return value
	}
	if *kept == nil {
		*kept = map[apps.ID]T{}
	}
	value = read(o, e)
	(*kept)[e] = value
	return value
}

func changesOf(o *model.Operation, document apps.ID) []change {
	return decodedOnce(o, document, decodeChanges)
}

func decodeChanges(o *model.Operation, document apps.ID) (changes []change) {
	element := func(stored []byte) (id apps.ID) {
		if len(stored) == 1 {
			return model.ElementOf(o, int(stored[0]))
		}
		copy(id[:], stored)
		return id
	}
	for _, m := range o.Changes() {
		var stored struct {
			_      struct{} `cbor:",toarray"`
			Action uint8
			Blocks [][]byte
			To     []byte
			Seen   [][]byte
			Before bool
			Data   []byte
		}
		if m.Code != model.AddValue || m.Element != document || m.Name != "long_marks" || m.Value[0] != 0x86 || cbor.Unmarshal(m.Value, &stored) != nil {
			continue
		}
		c := change{action: stored.Action, to: element(stored.To), before: stored.Before, data: stored.Data}
		for _, id := range stored.Blocks {
			c.blocks = append(c.blocks, element(id))
		}
		for _, id := range stored.Seen {
			c.seen = append(c.seen, element(id))
		}
		changes = append(changes, c)
	}
	return changes
}

func hasAction(changes []change, action uint8) bool {
	return slices.ContainsFunc(changes, func(c change) bool { return c.action == action })
}

// textEdit is an insertion between two characters, or the deletion of some from first on.
type textEdit struct {
	left, right, first cursor
	text               []rune
	deleted            uint64
}

// editsOf returns an operation's edits of a document's body. The first of an insertion is its own first character.
func editsOf(o *model.Operation, document apps.ID) []textEdit {
	if !writesTo(o, document) {
		return nil
	}
	return decodedOnce(o, document, decodeEdits)
}

func decodeEdits(o *model.Operation, document apps.ID) (edits []textEdit) {
	var body struct {
		Mutations [][]cbor.RawMessage `cbor:"1,keyasint"`
	}
	_ = cbor.Unmarshal(o.RawBody, &body) // the specs have read it
	anchor := func(raw cbor.RawMessage) cursor {
		parts := apps.As[[]cbor.RawMessage](raw)
		switch {
		case len(parts) == 2:
			return cursorOf(apps.As[decode.Key](parts[0]), apps.As[uint64](parts[1]))
		case string(raw) == null:
			return cursor{}
		}
		return cursorOf(o.ID, apps.As[uint64](raw))
	}
	var offset uint64
	for i, m := range o.Changes() {
		if m.Code != model.EditText {
			continue
		}
		for _, parts := range apps.As[[][]cbor.RawMessage](body.Mutations[i][3]) {
			e := textEdit{first: anchor(parts[1]), deleted: apps.As[uint64](parts[2])}
			if len(parts) == 4 {
				e = textEdit{left: anchor(parts[1]), right: anchor(parts[2]), first: cursorOf(o.ID, offset), text: []rune(apps.As[string](parts[3]))}
				offset += uint64(len(e.text))
			}
			if m.Element == document && m.Name == "body" {
				edits = append(edits, e)
			}
		}
	}
	return edits
}

// history is the operations of one line of a document.
type history struct {
	scene    *apps.Scene
	document apps.ID
	past     *opSet // nil for all

	pending   map[*model.Operation]bool    // changes of proposals that do not count
	proposals map[*model.Operation]apps.ID // of each change
	effective []*model.Operation           // those that count, even if undone, by clock and id
	writers   []*model.Operation           // those of them that write to the document, from schema 5 on
	changes   map[*model.Operation][]change
	toggles   map[*model.Operation]toggle // the last undo or redo of each operation
	pasts     map[*model.Operation]container.Bitset

	winners   []apps.ID // the accepted proposals that count
	losers    map[apps.ID]bool
	proposed  map[apps.ID][]proposedEdit
	overruled map[*model.Operation]bool // the merged changes of branches that lose, which count as undone

	losersFor map[*model.Operation]map[apps.ID]bool // see lostFor
	metLoser  bool                                  // saw was asked about a proposal that an author had seen accepted, but losing
}

type toggle struct {
	by     *model.Operation // nil for one that is only imagined
	undoes bool
}

func newHistory(s *apps.Scene, document, line apps.ID, past *opSet) *history {
	h := &history{
		scene: s, document: document, past: past, pending: map[*model.Operation]bool{}, proposals: map[*model.Operation]apps.ID{},
		changes: map[*model.Operation][]change{}, toggles: map[*model.Operation]toggle{}, pasts: map[*model.Operation]container.Bitset{},
		proposed: map[apps.ID][]proposedEdit{}, overruled: map[*model.Operation]bool{}, losersFor: map[*model.Operation]map[apps.ID]bool{},
	}
	h.settleRivals()
	accepted := map[apps.ID]*opSet{}
	for _, r := range s.Graph.Incoming(document, "change_to") {
		proposal, o := s.Graph.Source(r), s.Graph.Creator(r)
		if accepted[proposal] == nil {
			accepted[proposal] = acceptedBy(s, proposal, past)
		}
		h.proposals[o] = proposal
		switch {
		case proposal == line:
		case !accepted[proposal].has(o), h.losers[proposal] && s.Is(proposal, "Suggestion"):
			h.pending[o] = true
		case h.losers[proposal]:
			h.overruled[o] = true
		}
	}
	h.effective = apps.Where(apps.Effective(s.Graph), h.counts)
	for i := 0; hasChanges(s) && i < len(h.effective); i++ {
		o := h.effective[i]
		if !writesTo(o, document) {
			continue
		}
		h.writers = append(h.writers, o)
		h.changes[o] = changesOf(o, document)
		for _, c := range h.changes[o] {
			for k := 0; (c.action == undo || c.action == redo) && k < len(c.blocks); k++ {
				h.toggles[h.creatorOf(c.blocks[k])] = toggle{o, c.action == undo}
			}
		}
	}
	for _, o := range h.effective {
		if h.overruled[o] {
			h.toggles[o] = toggle{o, true}
		}
	}
	return h
}

func writesTo(o *model.Operation, e apps.ID) bool {
	changes := o.Changes()
	for i := range changes {
		if changes[i].Element == e {
			return true
		}
	}
	return false
}

func (h *history) creatorOf(id apps.ID) *model.Operation {
	return h.scene.History.Ops[apps.CreatorOf(id[:])]
}

func (h *history) counts(o *model.Operation) bool {
	return !h.pending[o] && (h.past == nil || h.past.has(o))
}

func (h *history) isUndone(o *model.Operation) bool { return o != nil && h.toggles[o].undoes }

// specOps returns the operations on the document for the specs, with those that do not count invalidated.
func (h *history) specOps() []spec.Op {
	s := h.scene
	ops := s.Graph.Set.SpecOps(s.Graph.State, h.document)
	ops = slices.DeleteFunc(ops, func(x spec.Op) bool { return s.History.Vocabulary.SchemaOf(s.History.Ops[x.ID].Kind) > s.Schema() })
	for i := range ops {
		o := s.History.Ops[ops[i].ID]
		ops[i].Void = ops[i].Void || !h.counts(o) || h.isUndone(o)
	}
	return ops
}

func (h *history) follows(later, earlier *model.Operation) bool {
	if h.pasts[later] == nil {
		h.pasts[later] = later.Space.PastOf(later)
	}
	return earlier != nil && h.pasts[later].Has(earlier.Index)
}

// acceptances returns the operations that accepted a proposal in the line, oldest first.
func (h *history) acceptances(proposal apps.ID) (all []*model.Operation) {
	for _, r := range h.scene.Out(proposal, "accepted_in", "Document") {
		o := h.scene.Graph.Creator(r)
		if h.past == nil || h.past.has(o) {
			all = append(all, o)
		}
	}
	return all
}

// saw reports whether one operation had taken effect for the author of another.
func (h *history) saw(later, earlier *model.Operation) bool {
	last, toggled := h.toggles[earlier]
	if toggled && !last.undoes {
		earlier = last.by
	}
	proposal, proposed := h.proposals[earlier]
	if !proposed || h.proposals[later] == proposal {
		return h.follows(later, earlier)
	}
	broughtIn := func(o *model.Operation) bool { return h.follows(o, earlier) && h.follows(later, o) }
	if !slices.ContainsFunc(h.acceptances(proposal), broughtIn) {
		return false
	}
	lost := h.lostFor(later, proposal)
	h.metLoser = h.metLoser || lost
	return !lost
}

// namedMarkers returns the markers that begin a leaf even if they are deleted: those that a change names, and those of recorded
// and undone operations.
func (h *history) namedMarkers() map[cursor]rune {
	named, markers := map[apps.ID]bool{}, map[cursor]rune{}
	for _, o := range h.writers {
		for _, c := range h.changes[o] {
			for _, id := range slices.Concat(c.blocks, c.seen, []apps.ID{c.to}) {
				named[id] = true
			}
		}
	}
	for i := 0; len(named) > 0 && i < len(h.writers); i++ {
		o, found := h.writers[i], map[rune]bool{}
		_, _, createsFirst := blockOf(h.scene, model.ElementOf(o, 0))
		for _, e := range editsOf(o, h.document) {
			for k, value := range e.text {
				if value>>8 != markerPlane || found[value] {
					continue
				}
				at := advanced(e.first, uint64(k))
				found[value] = true
				_, _, isBlock := blockOf(h.scene, markedBy(at, value))
				if isBlock && (named[markedBy(at, value)] || len(h.changes[o]) > 0 || h.isUndone(o) && createsFirst) {
					markers[at] = value
				}
			}
		}
	}
	return markers
}

func offsetOf(c cursor) uint64 {
	return uint64(c[32])<<24 | uint64(c[33])<<16 | uint64(c[34])<<8 | uint64(c[35])
}

func advanced(c cursor, n uint64) cursor { return cursorOf([32]byte(c[:32]), offsetOf(c)+n) }
