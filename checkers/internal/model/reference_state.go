package model

import (
	"bytes"
	"fmt"
	"slices"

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

	// Fold sets these two.
	Edited []*Register // the edited registers that have a lens in any schema
	Merged []*Register // the registers whose value a lens of this schema has changed

	RulesApplied bool // Forbidden has computed its result
	forbidden    []ForbiddenOp

	Graph any // the *views.Graph of Want, cached here to be freed with the set; nil until a checker needs it
}

// StateOf returns the reference state for a schema, the invalidated ids and the unreadable epochs, creating it if
// necessary.
func (k *OpSet) StateOf(schema uint8, void []byte, unread ...*KeyEpoch) *ReferenceState {
	return k.StateFor(truth.Release{Schema: schema}, void, unread...)
}

// StateFor is StateOf for the hosts of a release, which may be a released build without domain rules.
func (k *OpSet) StateFor(r truth.Release, void []byte, unread ...*KeyEpoch) *ReferenceState {
	schema, noRules := r.Schema, r.Has(truth.NoDomainRules)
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

// ToSpec converts an operation to the specs' type, as one that takes effect.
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

// SpecOps returns the operations that the specs fold for a state, and those among them that take effect.
func (k *OpSet) SpecOps(s *ReferenceState) (ops []spec.Op, effective []*Operation) {
	void := map[decode.Key]bool{}
	for i := 0; i+32 <= len(s.void); i += 32 {
		void[decode.Key(s.void[i:])] = true
	}
	for _, o := range k.Forbidden(s) {
		void[o.ID] = true
	}
	schemaOf := k.Space.vocabulary.SchemaOf
	ops = make([]spec.Op, 0, len(k.Ops))
	for _, o := range k.Ops {
		if schemaOf(o.Kind) == 0 || uint64(schemaOf(o.Kind)) != o.Header.Schema || !s.reads(o) {
			continue
		}
		x := o.ToSpec()
		x.Void = void[o.ID]
		ops = append(ops, x)
		if !x.Void && schemaOf(o.Kind) <= s.schema {
			effective = append(effective, o)
		}
	}
	return ops, effective
}

// Fold computes the canonical state by the specs and the lenses of its schema. An operation that breaks a domain rule counts as invalidated.
func (k *OpSet) Fold(s *ReferenceState) error {
	ops, effective := k.SpecOps(s)
	schemaOf := k.Space.vocabulary.SchemaOf
	want, err := spec.State(ops, func(kind string) bool { n := schemaOf(kind); return n != 0 && n <= s.schema })
	if err != nil {
		return fmt.Errorf("the specs cannot fold the set: %w", err)
	}
	s.Want, err = k.applyLenses(s, want, effective)
	return err
}
