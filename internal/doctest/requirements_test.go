package doctest

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

var (
	requirementID = regexp.MustCompile(`\b((VM|NODE|NET|REP|TASK|VER|SEC|INGEST|SIM)-\d+|APP-[A-Z]+|I\d+)\b`)
	testName      = regexp.MustCompile(`\bTest[A-Z]\w*`)
)

// TestRequirements checks docs/requirements.md against the Go code in both directions: every id that a comment or a string
// cites has a row, and every test that the page names exists.
func TestRequirements(t *testing.T) {
	requirements := string(readFromCheckout(t, "docs/requirements.md"))
	rows := firstColumn(requirements)
	cited, tests := 0, map[string]bool{}
	scanGoFiles(t, func(at token.Position, kind token.Token, text string) {
		switch kind {
		case token.COMMENT, token.STRING:
			for _, id := range requirementID.FindAllString(text, -1) {
				if cited++; !slices.Contains(rows, id) {
					t.Errorf("%s cites %s, which has no row in docs/requirements.md", at, id)
				}
			}
		case token.IDENT:
			if strings.HasPrefix(text, "Test") {
				tests[text] = true
			}
		}
	})
	if cited == 0 {
		t.Error("found no requirement id in the Go code, so nothing was checked")
	}
	for _, name := range testName.FindAllString(requirements, -1) {
		if !tests[name] {
			t.Errorf("docs/requirements.md names %s, which does not exist", name)
		}
	}
}

// TestKindsAreDocumented checks that the reference pages name every checker, workload, fault and Byzantine strategy.
func TestKindsAreDocumented(t *testing.T) {
	for _, c := range []struct {
		page, heading string
		names         []string
		ownRow        bool // the name must be in a table's first column, where a field of the same name cannot stand in for it
	}{
		{"docs/checkers.md", "checkers", checkers.Names(), true},
		{"docs/scenarios.md", "Workloads", workload.Kinds(), true},
		{"docs/scenarios.md", "Faults", fault.Kinds(), true},
		{"docs/scenarios.md", "Byzantine strategies", byzantine.Kinds(), false},
	} {
		sections := strings.Split(string(readFromCheckout(t, c.page)), "\n## ")[1:]
		i := slices.IndexFunc(sections, func(section string) bool {
			heading, _, _ := strings.Cut(section, "\n")
			return strings.HasSuffix(heading, c.heading)
		})
		if i < 0 {
			t.Errorf("%s has no heading that ends in %q", c.page, c.heading)
			continue
		}
		text := sections[i]
		if c.ownRow {
			text = strings.Join(firstColumn(text), " ")
		}
		for _, name := range c.names {
			if !strings.Contains(text, "`"+name+"`") {
				t.Errorf("%s: add `%s` to the table of %s", c.page, name, c.heading)
			}
		}
	}
}

// firstColumn returns the first cell of every table row in a Markdown text.
func firstColumn(markdown string) []string {
	var cells []string
	for line := range strings.Lines(markdown) {
		if row, ok := strings.CutPrefix(line, "|"); ok {
			cell, _, _ := strings.Cut(row, "|")
			cells = append(cells, strings.TrimSpace(cell))
		}
	}
	return cells
}

// scanGoFiles calls visit with every token, comments included, of the project's own Go files.
func scanGoFiles(t *testing.T, visit func(at token.Position, kind token.Token, text string)) {
	t.Helper()
	files := token.NewFileSet()
	err := fs.WalkDir(os.DirFS(checkout(t)), ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (name == "third_party" || name == "results/runs" || name != "." && strings.HasPrefix(d.Name(), ".")):
			return fs.SkipDir
		case d.IsDir() || path.Ext(name) != ".go":
			return nil
		}
		source := readFromCheckout(t, name)
		var s scanner.Scanner
		s.Init(files.AddFile(name, -1, len(source)), source, nil, scanner.ScanComments)
		for at, kind, text := s.Scan(); kind != token.EOF; at, kind, text = s.Scan() {
			visit(files.Position(at), kind, text)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
