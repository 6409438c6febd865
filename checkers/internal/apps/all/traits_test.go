package all

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/traits"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/testdata/nodetest"
	"github.com/lifegraph-os/lgos-sim/node/testdata/poll"
)

const traitsFile = "checkers/internal/traits/types.go"

func newNode() *node.Node { return node.New(node.Config{Store: op.NewStore(1 << 10)}) }

func TestNodeStatesEveryTrait(t *testing.T) {
	if err := nodetest.CheckTraits(newNode()); err != nil {
		t.Error(err)
	}
}

func TestUnstatedTraitsNameTheirRows(t *testing.T) {
	app := poll.App()
	app.Name, app.Writes, app.Views = "unstated", nil, nil
	app.Types[0].Name = "Unstated"
	m := app.Module()
	for i := range m.Rules {
		if m.Rules[i].Prop != "" {
			m.Rules[i].Prop = "unstated"
		}
	}
	n := newNode()
	if err := nodetest.Install(n, m); err != nil {
		t.Fatal(err)
	}
	err := nodetest.CheckTraits(n)
	for _, want := range []string{`kinds/types.go needs the row "Unstated"`, `kinds/prose.go needs the row "unstated"`} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want an error with %s, got %v", want, err)
		}
	}
}

func TestTypesAgreeWithNode(t *testing.T) {
	names := slices.Concat(nodetest.Types(), traits.Names())
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		inNode, row := nodetest.TypeOf(name), traits.Of(name)
		if row.PartOf == nil {
			t.Errorf("%s needs a row %q that states every trait; one that is no part is standalone()", traitsFile, name)
			continue
		}
		for trait, agrees := range map[string]bool{
			"App":         row.App == inNode.App,
			"Privacy":     row.Privacy == traits.Privacy(inNode.Privacy),
			"Deletion":    row.Deletion == traits.Deletion(inNode.Deletion),
			"Placeholder": row.Placeholder == inNode.Placeholder,
		} {
			if !agrees {
				t.Errorf("the row %q has another %s in %s than in node/internal/kinds/types.go", name, trait, traitsFile)
			}
		}
	}
}

// wholesInNode returns the ways in which the node lets one type be a part of another.
func wholesInNode(part, whole string) (all []traits.Whole) {
	for _, link := range nodetest.TypeOf(whole).Parts {
		if link.Types == nil || slices.Contains(link.Types, part) {
			all = append(all, traits.Whole{Type: whole, Relation: link.Relation, IsWork: link.IsWork})
		}
	}
	return all
}

// TestPartsAgreeWithNode compares opposite statements: the node lists a whole's parts, and the checkers a part's wholes.
func TestPartsAgreeWithNode(t *testing.T) {
	stated := map[[2]string]bool{}
	for _, part := range traits.Names() {
		for _, whole := range traits.Of(part).PartOf {
			stated[[2]string{whole.Type, whole.Relation}] = true
			if !slices.Contains(wholesInNode(part, whole.Type), whole) {
				t.Errorf("%s is a part of %+v, which the row %q of node/internal/kinds/types.go does not say", part, whole, whole.Type)
			}
		}
	}
	for _, whole := range nodetest.Types() {
		for _, link := range nodetest.TypeOf(whole).Parts {
			if !stated[[2]string{whole, link.Relation}] && !stated[[2]string{traits.AnyType, link.Relation}] {
				t.Errorf("the node gives %s parts by %s, which no row of %s does", whole, link.Relation, traitsFile)
			}
		}
	}
	for _, r := range nodetest.Rules(newNode()) {
		for _, whole := range wholesInNode(r.From, r.To) {
			if r.To != "" && whole.Relation == r.Type && !slices.Contains(traits.Of(r.From).PartOf, whole) {
				t.Errorf("the node makes %s a part of %+v, which its row in %s does not say", r.From, whole, traitsFile)
			}
		}
	}
}

func TestLastingKindsAgreeWithNode(t *testing.T) {
	for _, kind := range nodetest.Kinds() {
		if inNode := nodetest.Lasting(kind); inNode != traits.Lasting(kind) {
			t.Errorf("%s is lasting: %t in node/internal/kinds/kinds.go, %t in checkers/internal/traits/lasting.go", kind, inNode, !inNode)
		}
	}
}

// TestErasedRegistersAgreeWithNode relies on a register having the name of the field that sets it.
func TestErasedRegistersAgreeWithNode(t *testing.T) {
	erased := []string{"hash", "chunks", "label", "value"} // of files, links and hints, which package prose does not follow
	for _, k := range prose.Kinds() {
		erased = append(erased, k.Fields...)
	}
	for _, r := range nodetest.Rules(newNode()) {
		inNode := nodetest.Erases(r.Prop)
		if slices.Contains(r.Codes, op.Register) && inNode != slices.Contains(erased, r.Prop) {
			t.Errorf("%s is erased: %t in node/internal/kinds/prose.go, %t by checkers/internal/prose/kinds.go", r, inNode, !inNode)
		}
	}
}
