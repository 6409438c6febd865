package graphapi

import (
	"errors"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// editText applies patches to a text. Their positions refer to the version that the request names, which also becomes
// the operation's dependencies; without a version they refer to this replica's current text.
func editText(h Host, r module.Request) error {
	var f graphFields
	if err := r.Decode(&f); err != nil {
		return err
	}
	e, err := module.Element("element", f.Element)
	if err != nil {
		return r.Wrap(err)
	}
	var version []op.ID
	if f.Version != nil {
		version = make([]op.ID, 0, len(f.Version))
	}
	for _, id := range f.Version {
		if len(id) != len(op.ID{}) {
			return errors.New("edit_text: version must list operation ids of 32 bytes")
		}
		version = append(version, op.ID(id))
	}
	if !r.Log.Holds(version) {
		return r.Wrap(journal.ErrVersion)
	}
	var patches []crdt.Patch
	for _, p := range f.Patches {
		patches = append(patches, crdt.Patch{Pos: p.Pos, Del: p.Delete, Insert: p.Insert})
	}
	edits, err := h.Graph(r.Log).TextEdit(e, f.Prop, version, r.Log, patches...)
	if err != nil {
		return r.Wrap(err)
	}
	m := op.Mutation{Code: op.Text, Element: e, Prop: f.Prop, Edits: edits}
	return h.AuthorAt(r.Log.WithUpgrade(version), r, single(op.TextEditing, m))
}

// watchText subscribes to the operations on a text, in the order in which this replica admits them.
func watchText(h Host, r module.Request) error {
	e, prop, err := DecodeTarget(r)
	if err != nil {
		return err
	}
	editsText := func(m op.Mutation) bool { return m.Code == op.Text && m.Element == e && m.Prop == prop }
	match := func(o *op.Operation) bool { return slices.ContainsFunc(o.Mutations, editsText) }
	return r.Wrap(h.SubscribeOps(r, match, func(entries []*journal.Entry, reset bool) any {
		ops := make([]map[string]any, len(entries))
		for i, x := range entries {
			ops[i] = map[string]any{"id": x.Op.ID[:], "author": r.Log.Author(x)[:]}
		}
		if reset {
			return map[string]any{"ops": ops, "reset": true}
		}
		return map[string]any{"ops": ops}
	}))
}
