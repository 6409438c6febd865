package slow

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const root = "../../.."

// TestListIsComplete compares tests.txt with the tests that do less under -short, so that none leaves make test unnoticed.
func TestListIsComplete(t *testing.T) {
	text, err := os.ReadFile("tests.txt")
	if err != nil {
		t.Fatal(err)
	}
	var listed []string
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) > 0 && words[0] != "#" {
			listed = append(listed, strings.Join(words, " "))
		}
	}
	found := shortenedTests(t)
	for _, entry := range found {
		if !slices.Contains(listed, entry) {
			t.Errorf("add this line to internal/testkit/slow/tests.txt: %s", entry)
		}
	}
	for _, entry := range listed {
		if !slices.Contains(found, entry) {
			t.Errorf("remove this line from internal/testkit/slow/tests.txt: %s", entry)
		}
	}
}

// shortenedTests returns the entry of each function in the module's test files that depends on -short.
func shortenedTests(t *testing.T) (entries []string) {
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && slices.Contains([]string{".git", "bin", "node_modules", "runs", "testdata", "third_party"}, d.Name()):
			return filepath.SkipDir
		case !strings.HasSuffix(path, "_test.go"):
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		folder := strings.TrimPrefix(filepath.ToSlash(filepath.Dir(path)), root+"/")
		for _, declaration := range file.Decls {
			if function, ok := declaration.(*ast.FuncDecl); ok {
				if extent := leftOut(function); extent != "" {
					entries = append(entries, extent+" "+folder+" "+function.Name.Name)
				}
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return entries
}

// leftOut returns how much of a function -short leaves out: "whole", "part" or "".
func leftOut(function *ast.FuncDecl) (extent string) {
	ast.Inspect(function, func(n ast.Node) bool {
		selector, ok := n.(*ast.SelectorExpr)
		if !ok {
			return true
		}
		if pkg, ok := selector.X.(*ast.Ident); ok {
			switch pkg.Name + "." + selector.Sel.Name {
			case "slow.Skip":
				extent = "whole"
				return false
			case "slow.Cases", "slow.OnePer", "testing.Short":
				if extent == "" {
					extent = "part"
				}
			}
		}
		return true
	})
	return extent
}
