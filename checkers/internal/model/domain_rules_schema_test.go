package model

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// TestRulesApplyFromTheirSchema checks that rules govern only what their schema creates, and that older kinds cannot change that.
func TestRulesApplyFromTheirSchema(t *testing.T) {
	v := Vocabulary{Kinds: map[string]Kind{"graph.edit": {Schema: 1}, "plan": {Schema: 4}}}
	anyone := []Permit{{Who: AnyWriter}}
	v.AddRules("Task", VertexRules{
		FromSchema: 4, Permissions: Permissions{Create: anyone, Delete: anyone},
		Relations: map[string]RelationRules{"part_of": {Permissions: Permissions{Create: anyone}, Target: "Goal"}},
	})
	task, relation := decode.ElementID{0: 1}, decode.ElementID{0: 2}
	deletion := Change{Code: DeleteElement, Element: task}
	unlisted := Change{Code: SetRegister, Element: task, Name: "color"}
	loop := Change{Code: CreateRelation, Element: relation, Name: "part_of", From: task, To: task}
	for _, c := range []struct {
		createdBy, kind string
		change          Change
		forbidden       bool
	}{
		{"graph.edit", "graph.edit", unlisted, false},
		{"graph.edit", "plan", unlisted, false},
		{"graph.edit", "plan", loop, false},
		{"plan", "graph.edit", loop, false},
		{"plan", "plan", deletion, false},
		{"plan", "graph.edit", deletion, true},
		{"plan", "plan", unlisted, true},
		{"plan", "plan", loop, true},
	} {
		read := &spec.Reading{}
		creation := &Operation{Kind: c.createdBy, Reading: read, changesOf: read, changes: []Change{{Code: CreateNode, Element: task, Name: "Task"}}}
		p := Proposal{ID: decode.Key{2}, Kind: c.kind, Changes: []Change{c.change}}
		if got := v.Breaches(p, func(decode.Key) *Operation { return creation }) != nil; got != c.forbidden {
			t.Errorf("mutation %d by %s of a Task from %s: forbidden is %t, want %t", c.change.Code, c.kind, c.createdBy, got, c.forbidden)
		}
	}
}
