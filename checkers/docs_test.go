package checkers_test

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

var updateDocs = flag.Bool("update-docs", false, "rewrite the property tables of docs/reference/checkers.md and internal/input/reference")

// The lines of the page between which the tables stand.
const (
	tablesBegin = "<!-- Generated from the checkers' declarations by `go generate ./checkers`. Do not edit. -->\n"
	tablesEnd   = "<!-- End of the generated tables. -->\n"
)

// TestPropertyTablesAreCurrent compares docs/reference/checkers.md with the declarations. Rewriting ignores what stood between the
// markers, so it also resolves a merge conflict there.
func TestPropertyTablesAreCurrent(t *testing.T) {
	const page = "../docs/reference/checkers.md"
	b, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	old := string(b)
	begin, end := strings.Index(old, tablesBegin), strings.LastIndex(old, tablesEnd)
	if begin < 0 || end < begin {
		t.Fatalf("%s lacks the lines\n%s%s", page, tablesBegin, tablesEnd)
	}
	current := old[:begin] + tablesBegin + propertyTables() + gapTable() + charterTable() + "\n" + old[end:]
	switch {
	case current == old:
	case !*updateDocs:
		t.Errorf("the property tables of %s are stale; run go generate ./checkers", page)
	default:
		if err := os.WriteFile(page, []byte(current), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// propertyTables renders one Markdown table for each checker, or for each of its topics.
func propertyTables() string {
	var b strings.Builder
	var last sim.Property
	excuses, hasExcuses := checkers.ExcusesByProperty(), map[table]bool{}
	for _, p := range checkers.Properties() {
		hasExcuses[tableOf(p)] = hasExcuses[tableOf(p)] || len(excuses[p.ID]) > 0
	}
	for _, p := range checkers.Properties() {
		if p.Checker() != last.Checker() {
			fmt.Fprintf(&b, "\n### %s\n", p.Checker())
		}
		if !sameTable(p, last) {
			if p.Topic != "" {
				fmt.Fprintf(&b, "\n#### %s: %s\n", p.Checker(), p.Topic)
			}
			if hasExcuses[tableOf(p)] {
				b.WriteString("\n| Property | Class | Statement | [Excuses](#excuses) |\n|---|---|---|---|\n")
			} else {
				b.WriteString("\n| Property | Class | Statement |\n|---|---|---|\n")
			}
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s |", p.ID, p.Class, strings.ReplaceAll(p.Statement, "|", `\|`))
		if hasExcuses[tableOf(p)] {
			fmt.Fprintf(&b, " %s |", excuseNames(excuses[p.ID]))
		}
		b.WriteString("\n")
		last = p
	}
	return b.String()
}

func excuseNames(excuses []sim.Excuse) string {
	var names []string
	for _, e := range excuses {
		_, name, _ := strings.Cut(e.ID, "/")
		names = append(names, "`"+name+"`")
	}
	return strings.Join(names, ", ")
}

// table names the Markdown table of a property.
type table struct{ checker, topic string }

func tableOf(p sim.Property) table { return table{p.Checker(), p.Topic} }

func sameTable(a, b sim.Property) bool { return tableOf(a) == tableOf(b) }

// TestTopics checks what propertyTables relies on: a checker gives a topic to all its properties or to none, and declares
// those of one topic together.
func TestTopics(t *testing.T) {
	all := checkers.Properties()
	for i := 1; i < len(all); i++ {
		p, last := all[i], all[i-1]
		if p.Checker() == last.Checker() && (p.Topic == "") != (last.Topic == "") {
			t.Errorf("only one of %s and %s has a topic", last.ID, p.ID)
		}
		if !sameTable(p, last) && slices.ContainsFunc(all[:i], func(q sim.Property) bool { return sameTable(p, q) }) {
			t.Errorf("%s is declared apart from the other properties of the topic %q", p.ID, p.Topic)
		}
	}
}

// gapTable renders what released builds lack or get wrong.
func gapTable() string {
	var b strings.Builder
	b.WriteString(`
## Released builds

A compiled build of a release is held to every property above, except as this table says. A violation of a listed
property is counted and shown as known, if that defect of that host explains it. The table applies to no other revision,
and not to this build's node under ` + "`kernel`" + `.

| Build | Name | Its node | Known violations | What still holds | Fixed in release |
|---|---|---|---|---|---|
`)
	for _, k := range truth.ReleaseGaps() {
		properties := "none"
		if len(k.Properties) > 0 {
			properties = "`" + strings.Join(k.Properties, "`, `") + "`"
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s | %s | %s |\n", k.Build, k.Gap, k.What, properties, k.Instead, k.FixedIn)
	}
	return b.String()
}

// charterTable renders what the rules of charter versions get wrong.
func charterTable() string {
	var b strings.Builder
	b.WriteString(`
## Charter versions

A space keeps the rules of its charter version. A violation that one of their defects explains is counted and shown as known, on every build.

| Up to version | Name | The charter | Known violations |
|---|---|---|---|
`)
	for _, d := range truth.CharterDefects() {
		fmt.Fprintf(&b, "| %d | %s | %s | `%s` |\n", d.Until, d.Gap, d.What, strings.Join(d.Properties, "`, `"))
	}
	return b.String()
}

func TestKnownDefectsNameDeclaredProperties(t *testing.T) {
	declared := map[string]bool{}
	for _, p := range checkers.Properties() {
		declared[p.ID] = true
	}
	gaps := truth.ReleaseGaps()
	for _, d := range truth.CharterDefects() {
		gaps = append(gaps, *truth.CharterGap(d.Until, d.Gap))
	}
	for _, k := range gaps {
		for _, id := range k.Properties {
			if !declared[id] {
				t.Errorf("%s of %s names the property %s, which no checker declares", k.Gap, k.Build, id)
			}
		}
	}
}
