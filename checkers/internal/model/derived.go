package model

import (
	"bytes"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
)

// source is how an operation names an element or an edit that an agent had read: by 7 bytes of the operation's id, and an index.
type source [8]byte

func sourceOf(e decode.ElementID) (s source) {
	copy(s[:7], e[:])
	s[7] = e[32]
	return s
}

// sources returns those of the hint or the message that an operation creates first.
func (o *Operation) sources() (all []source) {
	if o.facts != nil && o.facts.reading == o.Reading {
		return o.facts.sources
	}
	if len(o.Args) == 0 || o.Kind != "post_hint" && o.Kind != "send_message" {
		return nil
	}
	var args map[any]cbor.RawMessage
	var packed []byte
	if cbor.Unmarshal(o.Args, &args) != nil || len(args[uint64(0)]) == 0 || args[uint64(0)][0]>>5 != 2 {
		return nil
	}
	changes := o.Changes()
	if cbor.Unmarshal(args[uint64(0)], &packed) != nil || len(packed)%len(source{}) != 0 || len(changes) == 0 || changes[0].Code != CreateNode {
		return nil
	}
	for b := range slices.Chunk(packed, len(source{})) {
		all = append(all, source(b))
	}
	return all
}

// IsDerived reports whether an operation names sources.
func (o *Operation) IsDerived() bool { return o.sources() != nil }

// Cites reports whether an element is among an operation's sources.
func (o *Operation) Cites(e decode.ElementID) bool { return slices.Contains(o.sources(), sourceOf(e)) }

// editedBy returns the message that a change of an operation edits, or the blocks that it deletes from a document.
func (x Change) editedBy(o *Operation) (edited []decode.ElementID) {
	const deleteAction = 6
	if o.Kind == "edit_message" && x.Code == SetRegister {
		return []decode.ElementID{x.Element}
	}
	if x.Code != AddValue || x.Name != "long_marks" {
		return nil
	}
	var parts []cbor.RawMessage
	var blocks [][]byte
	isRecord := x.Value[0]>>5 == 4 && cbor.Unmarshal(x.Value, &parts) == nil && len(parts) == 6
	if !isRecord || !bytes.Equal(parts[0], []byte{deleteAction}) || cbor.Unmarshal(parts[1], &blocks) != nil {
		return nil
	}
	for _, id := range blocks {
		if len(id) == len(decode.ElementID{}) {
			edited = append(edited, decode.ElementID(id))
		}
	}
	return edited
}

// retractions returns, by derived element, those of some operations that delete one of its sources, or that edit one and are
// not among its sources themselves. deletions has those that count.
func retractions(ops []*Operation, deletions func() map[decode.ElementID][]*Operation) map[decode.ElementID][]*Operation {
	first := slices.IndexFunc(ops, (*Operation).IsDerived)
	if first < 0 {
		return nil
	}
	deleters, editors := map[source][]*Operation{}, map[source][]*Operation{}
	deleted := deletions()
	byID := func(a, b decode.ElementID) int { return bytes.Compare(a[:], b[:]) }
	for _, e := range slices.SortedFunc(maps.Keys(deleted), byID) {
		deleters[sourceOf(e)] = append(deleters[sourceOf(e)], deleted[e]...)
	}
	for _, o := range ops {
		for _, x := range o.Changes() {
			for _, e := range x.editedBy(o) {
				editors[sourceOf(e)] = append(editors[sourceOf(e)], o)
			}
		}
	}
	all := map[decode.ElementID][]*Operation{}
	for _, o := range ops[first:] {
		var causes []*Operation
		sources := o.sources()
		wasSeen := func(edit *Operation) bool { return slices.Contains(sources, sourceOf(ElementOf(edit, 0))) }
		for _, s := range sources {
			causes = slices.Concat(causes, deleters[s], slices.DeleteFunc(slices.Compact(slices.Clone(editors[s])), wasSeen))
		}
		if len(causes) > 0 {
			all[ElementOf(o, 0)] = causes
		}
	}
	return all
}

// RetractionsIn returns the retractions among the effective operations of a set. Only charter version 3 has any.
func (k *OpSet) RetractionsIn(effective []*Operation) map[decode.ElementID][]*Operation {
	if !feature.AgentSources.InCharter(k.CharterVersion()) {
		return nil
	}
	return retractions(effective, func() map[decode.ElementID][]*Operation { return StandingDeletions(effective) })
}

// PossibleRetractions returns the retractions that a replica would have if all operations took effect, and nothing was restored.
func (s *Space) PossibleRetractions() map[decode.ElementID][]*Operation {
	if !feature.AgentSources.InCharter(s.CharterVersion()) {
		return nil
	}
	return retractions(s.Ops, func() map[decode.ElementID][]*Operation {
		deletesNothing := func(o *Operation) bool { return o.Kind == RestoreKind }
		return StandingDeletions(slices.DeleteFunc(slices.Clone(s.Ops), deletesNothing))
	})
}

// applyRetractions replaces the versions of the retracted elements of a state by deleted ones.
func (k *OpSet) applyRetractions(s *ReferenceState, versions []*ElementVersion, ops []foldedOp) error {
	if !slices.ContainsFunc(ops, foldedOp.IsDerived) {
		return nil
	}
	var effective []*Operation
	for _, o := range ops {
		if s.takesEffect(o) && (o.facts.mayRetract || o.IsDerived()) {
			effective = append(effective, o.Operation)
		}
	}
	retracted := k.RetractionsIn(effective)
	for _, o := range effective {
		if retracted[ElementOf(o, 0)] == nil {
			continue
		}
		number, _ := k.Space.ElementNumber(ElementOf(o, 0))
		deleted, err := versions[number].asRetracted()
		if err != nil {
			return err
		}
		versions[number] = deleted
	}
	isRetracted := func(r *Register) bool { return retracted[r.Element] != nil }
	s.Edited = slices.DeleteFunc(s.Edited, isRetracted)
	s.Merged = slices.DeleteFunc(s.Merged, isRetracted)
	return nil
}

func (v *ElementVersion) asRetracted() (*ElementVersion, error) {
	if v.retracted != nil {
		return v.retracted, nil
	}
	var e StateElement
	err := decode.NewDecMode(64, maxStateElements).Unmarshal(v.Encoded, &e)
	if err != nil {
		return nil, err
	}
	e.Deleted = true
	clear(e.Props)
	clear(e.Meta)
	v.retracted = &ElementVersion{Number: v.Number, Encoded: decode.Encode(&e)}
	return v.retracted, nil
}
