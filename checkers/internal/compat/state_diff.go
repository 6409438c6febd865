package compat

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// cell is the unit in which states are compared: a value of an element, or with no name the element itself.
type cell struct {
	element    decode.ElementID
	name, sort string // of a property and its value type, or of a metadata entry and "metadata"
}

// flatState is a canonical state by cells.
type flatState struct {
	values map[cell]string
	types  map[decode.ElementID]string
}

func flatten(mode cbor.DecMode, state []byte) (flatState, error) {
	var elements []struct {
		_        struct{} `cbor:",toarray"`
		ID       decode.ElementID
		Type     string
		From, To []byte
		Deleted  bool
		Props    map[string]map[string]cbor.RawMessage
		Meta     map[string]cbor.RawMessage
	}
	f := flatState{map[cell]string{}, map[decode.ElementID]string{}}
	if err := mode.Unmarshal(state, &elements); err != nil {
		return f, err
	}
	for _, e := range elements {
		f.types[e.ID] = e.Type
		f.values[cell{element: e.ID}] = fmt.Sprintf("%q %x %x %t", e.Type, e.From, e.To, e.Deleted)
		for _, name := range slices.Sorted(maps.Keys(e.Props)) {
			for _, sort := range slices.Sorted(maps.Keys(e.Props[name])) {
				f.values[cell{e.ID, name, sort}] = string(e.Props[name][sort])
			}
		}
		for _, name := range slices.Sorted(maps.Keys(e.Meta)) {
			f.values[cell{e.ID, name, "metadata"}] = string(e.Meta[name])
		}
	}
	return f, nil
}

// stateDiff is a cell in which two states differ.
type stateDiff struct {
	cell
	elementType string
	values      [2]string // empty where a state lacks the cell
}

func (d *stateDiff) String() string {
	element := fmt.Sprintf("%s %.6x", d.elementType, d.element)
	switch {
	case d.sort != "":
		return fmt.Sprintf("different values of %q (%s) of %s: %s and %s", d.name, d.sort, element, diagnose(d.values[0]), diagnose(d.values[1]))
	case d.values[0] == "":
		return "different graphs: only the second has " + element
	case d.values[1] == "":
		return "different graphs: only the first has " + element
	}
	return "different graphs: the type, the ends or the deletion of " + element
}

// diagnose formats the start of a CBOR value.
func diagnose(value string) string {
	text, err := cbor.Diagnose([]byte(value))
	if err != nil {
		return "none"
	}
	if runes := []rune(text); len(runes) > 40 {
		return string(runes[:40]) + "…"
	}
	return text
}

// diffStates returns the first cell in which two states differ although their references agree on it, or nil.
func diffStates(mode cbor.DecMode, states, references [2][]byte) (*stateDiff, error) {
	var flat [4]flatState
	for i, encoded := range [...][]byte{states[0], states[1], references[0], references[1]} {
		var err error
		if flat[i], err = flatten(mode, encoded); err != nil {
			return nil, err
		}
	}
	a, b, wantA, wantB := flat[0], flat[1], flat[2], flat[3]
	inOrder := func(x, y cell) int {
		return cmp.Or(bytes.Compare(x.element[:], y.element[:]), cmp.Compare(x.sort, y.sort), cmp.Compare(x.name, y.name))
	}
	both := maps.Clone(a.values)
	maps.Copy(both, b.values)
	for _, k := range slices.SortedFunc(maps.Keys(both), inOrder) {
		if a.values[k] != b.values[k] && wantA.values[k] == wantB.values[k] {
			return &stateDiff{k, cmp.Or(a.types[k.element], b.types[k.element]), [2]string{a.values[k], b.values[k]}}, nil
		}
	}
	return nil, nil
}
