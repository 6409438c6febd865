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
)

var (
	requirementID = regexp.MustCompile(`\b((VM|NODE|NET|REP|TASK|VER|SEC|INGEST|SIM)-\d+|APP-[A-Z]+|I\d+)\b`)
	testName      = regexp.MustCompile(`\bTest[A-Z]\w*`)
)

// TestRequirements checks docs/contributing/requirements.md against the Go code in both directions: every id that a comment or a string
// cites has a row, and every test that the page names exists.
func TestRequirements(t *testing.T) {
	requirements := string(readFromCheckout(t, "docs/contributing/requirements.md"))
	rows := firstColumn(requirements)
	cited, tests := 0, map[string]bool{}
	scanGoFiles(t, func(at token.Position, kind token.Token, text string) {
		switch kind {
		case token.COMMENT, token.STRING:
			for _, id := range requirementID.FindAllString(text, -1) {
				if cited++; !slices.Contains(rows, id) {
					t.Errorf("%s cites %s, which has no row in docs/contributing/requirements.md", at, id)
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
			t.Errorf("docs/contributing/requirements.md names %s, which does not exist", name)
		}
	}
}

// TestCheckersAreDocumented checks that every checker has a row. The page of workloads, faults and strategies is generated.
func TestCheckersAreDocumented(t *testing.T) {
	sections := strings.Split(string(readFromCheckout(t, "docs/reference/checkers.md")), "\n## ")[1:]
	i := slices.IndexFunc(sections, func(section string) bool {
		heading, _, _ := strings.Cut(section, "\n")
		return strings.HasSuffix(heading, "checkers")
	})
	if i < 0 {
		t.Fatal(`docs/reference/checkers.md has no heading that ends in "checkers"`)
	}
	rows := strings.Join(firstColumn(sections[i]), " ")
	for _, name := range checkers.Names() {
		if !strings.Contains(rows, "`"+name+"`") {
			t.Errorf("docs/reference/checkers.md: add `%s` to the table of checkers", name)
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
		case d.IsDir() && (name == "third_party" || name == "results/runs" || d.Name() == "node_modules" || name != "." && strings.HasPrefix(d.Name(), ".")):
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
