package all

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/testdata/nodetest"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

var updateDocs = flag.Bool("update-docs", false, "rewrite the table of features in docs/lgos/network.md")

func TestFeaturesAgreeWithNode(t *testing.T) {
	var inNode []feature.Row
	for _, r := range nodetest.Features() {
		row := feature.Row{Name: r.Name, Release: r.Release, Charter: int(r.Charter.Number())}
		inNode = append(inNode, row)
		if !slices.Contains(feature.Rows(), row) {
			t.Errorf("checkers/internal/feature/table.go lacks the node's row %+v", row)
		}
	}
	for _, row := range feature.Rows() {
		if !slices.Contains(inNode, row) {
			t.Errorf("node/internal/feature/table.go lacks the checkers' row %+v", row)
		}
	}
}

func TestFeaturesFitReleases(t *testing.T) {
	names, newest := map[string]bool{}, uint8(1)
	for i, r := range nodetest.Features() {
		switch {
		case r.Name == "" || r.Adds == "" || names[r.Name]:
			t.Errorf("feature %d needs a row with its own name and a description, got %+v", i, r)
		case r.Release < newest:
			t.Errorf("%s of release %d follows a feature of release %d", r.Name, r.Release, newest)
		case r.Charter > kernel.Release(r.Release).Charter():
			t.Errorf("%s needs charter version %d, which release %d does not know", r.Name, r.Charter.Number(), r.Release)
		}
		names[r.Name] = true
		newest = max(newest, r.Release)
	}
	if newest != wire.Newest {
		t.Errorf("the newest release with a feature: want %d, got %d", wire.Newest, newest)
	}
}

func TestFeatureTableIsCurrent(t *testing.T) {
	const (
		page  = "../../../../docs/lgos/network.md"
		begin = "<!-- Generated from node/internal/feature by `go generate ./checkers`. Do not edit. -->\n"
		end   = "<!-- End of the generated table. -->\n"
	)
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, _ := strings.Cut(string(text), begin)
	old, after, found := strings.Cut(rest, end)
	switch current := featureTable(); {
	case !found:
		t.Fatalf("%s lacks the lines\n%s%s", page, begin, end)
	case old == current:
	case !*updateDocs:
		t.Errorf("the table of features in %s is stale; run go generate ./checkers", page)
	default:
		if err := os.WriteFile(page, []byte(before+begin+current+end+after), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

func featureTable() string {
	var b strings.Builder
	b.WriteString("\n| From release | From charter | Feature | Adds |\n|---|---|---|---|\n")
	for _, r := range nodetest.Features() {
		fmt.Fprintf(&b, "| %d | %d | `%s` | %s |\n", r.Release, r.Charter.Number(), r.Name, r.Adds)
	}
	return b.String() + "\n"
}
