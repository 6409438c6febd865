package all

import (
	"maps"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/testdata/nodetest"
)

func TestKindsAgreeWithNode(t *testing.T) {
	kinds := Catalog().Kinds
	compareNames(t, "kind", nodetest.Kinds(), slices.Sorted(maps.Keys(kinds)))
	for _, name := range nodetest.Kinds() {
		schema, _ := op.SchemaOf(name)
		inNode := model.Kind{Schema: uint8(schema), Sealable: op.Sealable(name), SealsArgs: op.SealsArgs(name)}
		if kind, described := kinds[name]; described && kind != inNode {
			t.Errorf("kind %s is %+v in the node and %+v in the checkers", name, inNode, kind)
		}
	}
}

func TestRequestsAgreeWithNode(t *testing.T) {
	n := node.New(node.Config{Store: op.NewStore(1 << 10)})
	compareNames(t, "request", nodetest.Requests(n), slices.Sorted(maps.Keys(Catalog().Requests)))
}

// TestUnknownKeysAgreeWithNode checks that both sides let the same requests ignore unknown keys, and know the same fields.
func TestUnknownKeysAgreeWithNode(t *testing.T) {
	n := node.New(node.Config{Store: op.NewStore(1 << 10)})
	catalog := Catalog()
	for _, r := range catalog.Describe() {
		row, _ := catalog.Lookup(r.Name)
		inNode, lenient := nodetest.LenientFields(n, r.Name)
		if lenient == row.Schema.Strict {
			t.Errorf("%s ignores unknown keys: %t in the node, %t in the checkers", r.Name, lenient, !row.Schema.Strict)
		}
		if !lenient {
			continue
		}
		inCheckers := fieldNames(row)
		if r.Name == "view_across" { // it also takes the fields of the view that it names
			for _, view := range []string{"find", "query", "view_cursors"} {
				inner, _ := catalog.Lookup(view)
				inCheckers = append(inCheckers, fieldNames(inner)...)
			}
		}
		compareNames(t, "in "+r.Name+" the field", inNode, inCheckers)
	}
}

func fieldNames(r apps.Row) []string {
	return slices.AppendSeq(slices.Collect(maps.Keys(r.Schema.Required)), maps.Keys(r.Schema.Optional))
}

func TestRequestsOfAgentsAgreeWithNode(t *testing.T) {
	var queries, proposals []string
	for _, app := range Catalog().Apps {
		for name, r := range app.Requests {
			switch {
			case r.ForAgents && r.ReadOnly:
				queries = append(queries, name)
			case r.ForAgents:
				proposals = append(proposals, name)
			}
		}
	}
	compareNames(t, "the agents' query", agent.Queries(), queries)
	compareNames(t, "the agents' proposal", agent.Proposals(), proposals)
}

func compareNames(t *testing.T, what string, inNode, inCheckers []string) {
	t.Helper()
	for _, name := range inNode {
		if !slices.Contains(inCheckers, name) {
			t.Errorf("the node has %s %s, which no table in checkers/internal/apps describes", what, name)
		}
	}
	for _, name := range inCheckers {
		if !slices.Contains(inNode, name) {
			t.Errorf("the checkers describe %s %s, which the node does not have", what, name)
		}
	}
}

// TestRowsAreComplete checks that every write says what it writes, and that every subscription has an oracle.
func TestRowsAreComplete(t *testing.T) {
	for _, app := range Catalog().Apps {
		for name, r := range app.Requests {
			if r.ReadOnly != (r.Writes == nil) {
				t.Errorf("%s must be either read-only or say what it writes", name)
			}
			if r.Subscribes != nil && app.NewOracle == nil && app.Projection == nil {
				t.Errorf("%s subscribes, but %s has no oracle", name, app.Name)
			}
		}
	}
}

// TestMeaningsNameFields finds the meanings that outlived their fields. refgen finds the fields that lack one.
func TestMeaningsNameFields(t *testing.T) {
	for _, app := range Catalog().Apps {
		unused := maps.Clone(app.Meanings)
		for name, r := range app.Requests {
			has := func(field string) bool { return r.Schema.Required[field] != nil || r.Schema.Optional[field] != nil }
			for field := range r.Meanings {
				if !has(field) {
					t.Errorf("%s has a meaning for %s, which is none of its fields", name, field)
				}
			}
			maps.DeleteFunc(unused, func(field, _ string) bool { return has(field) && r.Meanings[field] == "" })
		}
		for field := range unused {
			t.Errorf("%s has a shared meaning for %s, which none of its requests uses", app.Name, field)
		}
	}
}

func TestDuplicatesPanic(t *testing.T) {
	for _, app := range []apps.App{
		{Name: "a kind", Kinds: map[string]model.Kind{"graph.edit": {Schema: 1}}},
		{Name: "a request", Requests: map[string]apps.Request{"find": {}}},
	} {
		t.Run(app.Name, func(t *testing.T) {
			defer func() {
				if recover() == nil {
					t.Error("the catalog took a second description")
				}
			}()
			Catalog(app)
		})
	}
}
