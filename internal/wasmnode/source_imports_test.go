package wasmnode

import (
	"go/parser"
	"go/token"
	"path"
	"strings"
	"testing"
)

// TestSourceHasWhatItImports checks that the files from which this tree's node is compiled import no other package of the module.
func TestSourceHasWhatItImports(t *testing.T) {
	s, err := readFolder("../..")
	if err != nil {
		t.Fatal(err)
	}
	folders := map[string]bool{}
	for name := range s.files {
		folders[path.Dir(name)] = true
	}
	for name, text := range s.files {
		if !strings.HasSuffix(name, ".go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.ImportsOnly)
		if err != nil {
			t.Fatal(err)
		}
		for _, spec := range file.Imports {
			folder, isOurs := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), modulePath+"/")
			if isOurs && !folders[folder] {
				t.Errorf("%s imports %s: add that to sourceRoots", name, folder)
			}
		}
	}
}
