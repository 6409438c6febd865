package owners

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

const root = "../../.."

// nodeFiles returns the files of the simulated node, sorted.
func nodeFiles(t *testing.T) []string {
	sources, err := change.Read(root)
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(sources)), func(file string) bool { return !change.IsSimulated(file) })
}

func TestEveryFileHasAnOwner(t *testing.T) {
	for _, file := range nodeFiles(t) {
		if len(Of(file)) == 0 {
			t.Errorf("%s has no owner. In scenarios/internal/owners/table.go, add %[3]s to the files of a row for %[2]s, or add the row "+
				"{%[2]q, %[3]q, \"THEMES\", \"SCENARIOS\"} with the themes and built-in scenarios that are about it. The themes are %s",
				file, path.Dir(file), strings.TrimSuffix(path.Base(file), ".go"), strings.Join(generate.Themes(generate.NewestVersion), " "))
		}
	}
}

func TestEveryRowTakesEffect(t *testing.T) {
	files := nodeFiles(t)
	for _, r := range table() {
		owns := func(file string) bool {
			return strings.HasPrefix(file, r.folder+"/") && slices.Equal(Of(file), r.owners())
		}
		if !slices.ContainsFunc(files, owns) {
			t.Errorf("the row %q owns no file: remove it", r)
		}
		for pattern := range strings.FieldsSeq(r.files) {
			if !slices.ContainsFunc(files, func(file string) bool { return owns(file) && path.Dir(file) == r.folder && matches(pattern, file) }) {
				t.Errorf("%s/%s.go is no file, or an earlier row has it: remove it from the row %q", r.folder, pattern, r)
			}
		}
	}
}

func allOwners() (list []Owner) {
	for _, r := range table() {
		list = append(list, r.owners()...)
	}
	slices.SortFunc(list, func(a, b Owner) int { return strings.Compare(a.String(), b.String()) })
	return slices.Compact(list)
}

func TestOwnersExistAndAreCheap(t *testing.T) {
	const mostCost = 8 * time.Second
	for _, o := range allOwners() {
		if !o.IsScenario {
			if !slices.Contains(generate.Themes(generate.NewestVersion), o.Name) {
				t.Errorf("there is no %s", o)
			}
			continue
		}
		s, err := o.Read()
		switch cost := o.TestSize().Cost; {
		case err != nil:
			t.Error(err)
		case cost == 0 || cost > mostCost:
			t.Errorf("the %s takes %v by internal/run/priority/scenarios.txt, and an owner at most %v", o, cost, mostCost)
		case len(s.Expect) > 0:
			t.Errorf("the %s expects %v, which another seed need not show", o, s.Expect)
		case scenarios.NeedsModel(o.Name) || slices.ContainsFunc(s.Groups, func(g spec.Group) bool { return g.Build != "" }):
			t.Errorf("the %s needs a model or a compiled build", o)
		}
	}
}

func TestNearestRowOwns(t *testing.T) {
	for file, want := range map[string]string{
		"node/crdt/tree.go":                  "theme tree",
		"node/crdt/text_new.go":              "theme text",
		"node/rights/secrets/deeper/file.go": "theme keys",
	} {
		if got := Of(file); len(got) == 0 || got[0].String() != want {
			t.Errorf("%s: want %s first, got %v", file, want, got)
		}
	}
	for _, file := range []string{"node/new.go", "node/internal/new/new.go", "internal/fold/fold.go", ""} {
		if got := Of(file); got != nil {
			t.Errorf("%q has the owners %v", file, got)
		}
	}
}

func TestEachFileGetsAsMuchTime(t *testing.T) {
	files := []string{"node/crdt/text.go", "node/crdt/tree.go", "node/launcher/launcher.go", "node/new.go"}
	parts := Divide(files, func(o Owner) bool {
		return slices.Contains([]Owner{{Name: "text"}, {Name: "editor"}, {Name: "tree"}}, o)
	})
	got := ""
	for _, p := range parts {
		got += fmt.Sprintf("%s %.2f; ", p.Name, p.Share)
	}
	if want := "text 0.33; editor 0.17; tree 0.50; "; got != want {
		t.Errorf("want %s, got %s", want, got)
	}
}
