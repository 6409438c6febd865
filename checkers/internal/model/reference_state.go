package model

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// ReferenceState is the state that hosts with one schema must show for one set, given the operations that they report
// as invalidated.
type ReferenceState struct {
	schema    uint8
	void      []byte
	unread    []*KeyEpoch // epochs whose keys these hosts lack
	Want      []byte      // according to the specs; nil until Fold
	Got       []byte      // the answer of FirstHost, the first host that was asked
	FirstHost sim.HostID

	Graph any // the *views.Graph of Want, cached here to be freed with the set; nil until a checker needs it
}

// SchemaOf returns the schema that a kind of operation belongs to, or 0 for an unknown kind.
func SchemaOf(kind string) uint8 {
	switch kind {
	case "space.create", "rights.grant", "rights.revoke", "graph.edit", "text.edit", "create_channel", "create_thread",
		"send_message", "edit_message", "delete_message", "compute.offer", "compute.task", "compute.extend",
		"compute.result", "compute.accept", DelegateKind, RecallKind, TimeKind, EpochKind:
		return 1
	case "add_reaction", "remove_reaction", "structure.edit", PlaceKind, shareKind, sealedKind:
		return 2
	}
	return 0
}

// SchemaForRequest returns the schema that a node must know to serve a request.
func SchemaForRequest(do string) uint8 {
	switch do {
	case "graph_assign", "map_put", "map_remove", "tree_move", "tree_remove",
		"list_insert", "list_move", "list_set", "list_remove", "mark_text":
		return SchemaOf("structure.edit")
	}
	return max(SchemaOf(do), 1)
}

// Projects reports whether a node that knows the schemas up to this one applies an operation to its state. No node
// applies one whose header names another schema than its kind has.
func Projects(o *Operation, schema uint8) bool {
	s := SchemaOf(o.Kind)
	return s != 0 && s <= schema && uint64(s) == o.Header.Schema
}

// StateOf returns the reference state for a schema, the invalidated ids and the unreadable epochs, creating it if
// necessary.
func (k *OpSet) StateOf(schema uint8, void []byte, unread ...*KeyEpoch) *ReferenceState {
	for _, s := range k.states {
		if s.schema == schema && bytes.Equal(s.void, void) && slices.Equal(s.unread, unread) {
			return s
		}
	}
	s := &ReferenceState{schema: schema, void: bytes.Clone(void), unread: unread}
	k.states = append(k.states, s)
	return s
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

// Fold computes the canonical state by the specs.
func (k *OpSet) Fold(s *ReferenceState) error {
	void := map[decode.Key]bool{}
	for i := 0; i+32 <= len(s.void); i += 32 {
		void[decode.Key(s.void[i:])] = true
	}
	ops := make([]spec.Op, 0, len(k.Ops))
	for _, o := range k.Ops {
		if SchemaOf(o.Kind) == 0 || uint64(SchemaOf(o.Kind)) != o.Header.Schema ||
			o.Sealed != nil && slices.Contains(s.unread, o.Sealed.Epoch) {
			continue
		}
		x := o.ToSpec()
		x.Void = void[o.ID]
		ops = append(ops, x)
	}
	want, err := spec.State(ops, func(kind string) bool { n := SchemaOf(kind); return n != 0 && n <= s.schema })
	if err != nil {
		return fmt.Errorf("the specs cannot fold the set: %w", err)
	}
	s.Want = want
	return nil
}
