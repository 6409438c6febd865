package model

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// ReferenceState is the state that hosts with one schema must show for one set, given the operations that they report
// as invalidated.
type ReferenceState struct {
	schema    uint8
	noRules   bool // these hosts enforce no domain rules
	void      []byte
	unread    []*KeyEpoch // epochs whose keys these hosts lack
	Want      []byte      // according to the specs; nil until Fold
	Got       []byte      // the answer of FirstHost, the first host that was asked
	FirstHost sim.HostID

	// Fold and FoldElements set these four.
	Times    Times
	Elements []*ElementVersion // by Space.ElementNumber; nil for one that is not visible
	Edited   []*Register       // the edited registers that have a lens in any schema
	Merged   []*Register       // the registers whose value a lens of this schema has changed

	RulesApplied bool // Forbidden has computed its result
	forbidden    []ForbiddenOp
	rooms        *Rooms

	Graph any // its *views.Graph, cached here to be freed with the set; nil until a checker needs it
}

// StateOf returns the reference state for a schema, the invalidated ids and the unreadable epochs, creating it if
// necessary.
func (k *OpSet) StateOf(schema uint8, void []byte, unread ...*KeyEpoch) *ReferenceState {
	return k.StateFor(truth.Release{Schema: schema}, void, unread...)
}

// StateFor is StateOf for the hosts of a release, which may be a released build without domain rules.
func (k *OpSet) StateFor(r truth.Release, void []byte, unread ...*KeyEpoch) *ReferenceState {
	schema, noRules := r.Schema, !HasDomainRules(r)
	if schema < PrivateSchema { // these hosts share one state, whatever keys their users were given
		unread = slices.DeleteFunc(slices.Clone(unread), (*KeyEpoch).Private)
	}
	for _, s := range k.states {
		if s.schema == schema && s.noRules == noRules && bytes.Equal(s.void, void) && slices.Equal(s.unread, unread) {
			return s
		}
	}
	s := &ReferenceState{schema: schema, noRules: noRules, void: bytes.Clone(void), unread: unread}
	k.states = append(k.states, s)
	return s
}

// StateWithout returns the reference state in which some further operations have no effect.
func (k *OpSet) StateWithout(s *ReferenceState, ops []*Operation) *ReferenceState {
	void := bytes.Clone(s.void)
	for _, o := range ops {
		void = append(void, o.ID[:]...)
	}
	return k.StateOf(s.schema, void, s.unread...)
}

// ToSpec converts an operation to the specs' type, as one that takes effect and has no time.
func (o *Operation) ToSpec() spec.Op {
	if o.Reading == nil {
		o.Reading = spec.Read(o.ID, o.RawBody)
	}
	return spec.Op{
		ID: o.ID, Identity: o.Author, Device: o.Chain.Device, Incarnation: o.Chain.Incarnation, Seq: o.Header.Seq,
		Clock: o.Header.Clock, Body: o.RawBody, Reading: o.Reading,
	}
}

// Schema returns the highest schema whose operations the state applies.
func (s *ReferenceState) Schema() uint8 { return s.schema }

// foldedOps returns the operations that the specs fold for a state. One that breaks a domain rule counts as invalidated.
func (k *OpSet) foldedOps(s *ReferenceState) []foldedOp {
	return k.appendFoldedOps(make([]foldedOp, 0, len(k.Ops)), s, k.Times())
}

func (k *OpSet) appendFoldedOps(ops []foldedOp, s *ReferenceState, times Times) []foldedOp {
	var void container.Bitset
	for i := 0; i+32 <= len(s.void); i += 32 {
		o := k.Space.byID[decode.Key(s.void[i:])]
		if o != nil {
			void.Add(o.Index)
		}
	}
	for _, o := range k.Forbidden(s) {
		void.Add(o.Index)
	}
	for _, o := range k.Ops {
		if k.Space.factsOf(o).schema != 0 && s.reads(o) {
			ops = append(ops, foldedOp{Operation: o, held: k.CopyOf(o), void: void.Has(o.Index), time: times.Of(o)})
		}
	}
	k.markPlaceholders(s, ops)
	return ops
}

func (s *ReferenceState) takesEffect(o foldedOp) bool { return !o.void && o.facts.schema <= s.schema }

// SpecOps returns the operations that the specs fold for one element of a state.
func (k *OpSet) SpecOps(s *ReferenceState, element decode.ElementID) (ops []spec.Op) {
	folded := k.foldedOps(s)
	number, known := k.Space.ElementNumber(element)
	for _, o := range folded {
		if known && slices.Contains(o.facts.written, number) {
			ops = append(ops, o.toSpec())
		}
	}
	return ops
}

// Effective returns the operations that take effect in a state.
func (k *OpSet) Effective(s *ReferenceState) (effective []*Operation) {
	for _, o := range k.foldedOps(s) {
		if s.takesEffect(o) {
			effective = append(effective, o.Operation)
		}
	}
	return effective
}

// Fold computes the canonical state by the specs and the lenses of its schema.
func (k *OpSet) Fold(s *ReferenceState) error {
	err := k.FoldElements(s)
	if err == nil {
		s.Want = k.Space.elements.encode(s.Elements)
	}
	return err
}

// FoldElements is Fold, but does not join the elements into Want.
func (k *OpSet) FoldElements(s *ReferenceState) error {
	if s.Elements != nil {
		return nil
	}
	s.Times = k.Times()
	store := &k.Space.elements
	ops := k.appendFoldedOps(store.folded[:0], s, s.Times)
	store.folded = ops
	schemaOf := k.Space.vocabulary.SchemaOf
	versions, err := store.versions(ops, s.schema, func(kind string) bool { n := schemaOf(kind); return n != 0 && n <= s.schema })
	if err != nil {
		return fmt.Errorf("the specs cannot fold the set: %w", err)
	}
	var lensed []*Operation
	for _, o := range ops {
		if s.takesEffect(o) && slices.ContainsFunc(o.facts.written, store.lensed.Has) {
			lensed = append(lensed, o.Operation)
		}
	}
	err = k.applyLenses(s, versions, lensed)
	if err == nil {
		err = k.applyRetractions(s, versions, ops)
	}
	if err == nil {
		s.Elements = versions
	}
	return err
}
