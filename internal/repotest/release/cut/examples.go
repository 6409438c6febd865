package main

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"
	"golang.org/x/tools/imports"
	"golang.org/x/tools/txtar"

	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/api"
)

// readManual returns the text of the README and of each page in docs, by its path.
func readManual(source string) (map[string]string, error) {
	pages, tree := map[string]string{}, os.DirFS(source)
	for _, top := range []string{"README.md", "docs"} {
		err := fs.WalkDir(tree, top, func(file string, _ fs.DirEntry, err error) error {
			if err != nil || path.Ext(file) != ".md" {
				return err
			}
			text, err := fs.ReadFile(tree, file)
			pages[file] = string(text)
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return pages, nil
}

// quotedProgram matches a block that quotes a user's program, and not the product's own code.
var quotedProgram = regexp.MustCompile("(?m)^```go from=(\\S+/testdata/\\S+)")

// collectExamples returns the programs from which the manual quotes, and the Example functions of importable packages.
func collectExamples(source string, pages map[string]string) (api.Examples, error) {
	tree := os.DirFS(source)
	files, err := exampleFunctions(tree)
	if err != nil {
		return api.Examples{}, err
	}
	for _, page := range pages {
		for _, match := range quotedProgram.FindAllStringSubmatch(page, -1) {
			names, _ := fs.Glob(tree, path.Dir(match[1])+"/*.go") // the pattern is valid
			for _, name := range names {
				files[name], err = fs.ReadFile(tree, name)
				if err != nil {
					return api.Examples{}, err
				}
			}
		}
	}
	archive := &txtar.Archive{Comment: []byte("The release's Go examples, as scripts/snapshot-release.sh found them. Never edit them.\n")}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		archive.Files = append(archive.Files, txtar.File{Name: name, Data: files[name]})
	}
	return api.Examples{Archive: archive}, nil
}

// exampleFunctions returns the test files that have an Example function, by their paths.
func exampleFunctions(tree fs.FS) (map[string][]byte, error) {
	goMod, err := fs.ReadFile(tree, "go.mod")
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	err = fs.WalkDir(tree, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && slices.Contains([]string{".git", "internal", "node_modules", "testdata", "third_party"}, d.Name()):
			return fs.SkipDir
		case !strings.HasSuffix(name, "_test.go"):
			return nil
		}
		text, err := fs.ReadFile(tree, name)
		if err != nil || !bytes.Contains(text, []byte("\nfunc Example")) {
			return err
		}
		files[name], err = asUsersCode(name, text, path.Join(modfile.ModulePath(goMod), path.Dir(name)))
		return err
	})
	return files, err
}

// asUsersCode returns a file of an external test package as it is. A file inside the package may also have tests that use unexported
// names. Of that it returns the Example functions and the types that they name, word for word, after a dot import of the package.
func asUsersCode(name string, text []byte, importPath string) ([]byte, error) {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, name, text, parser.ParseComments)
	if err != nil || strings.HasSuffix(file.Name.Name, "_test") {
		return text, err
	}
	wanted := map[string]bool{}
	for _, decl := range file.Decls {
		if !strings.HasPrefix(ownerOf(decl), "Example") {
			continue
		}
		for node := range ast.Preorder(decl) {
			if ident, ok := node.(*ast.Ident); ok {
				wanted[ident.Name] = true
			}
		}
	}
	excerpt := fmt.Appendf(nil, "package %s_test\n\nimport . %q\n", file.Name.Name, importPath)
	for _, decl := range file.Decls {
		general, isGeneral := decl.(*ast.GenDecl)
		if wanted[ownerOf(decl)] || isGeneral && general.Tok == token.IMPORT {
			excerpt = fmt.Appendf(excerpt, "\n%s\n", text[fset.Position(decl.Pos()).Offset:fset.Position(decl.End()).Offset])
		}
	}
	return imports.Process(name, excerpt, nil) // removes the imports that only the tests need
}

// ownerOf returns the name of a function or a type, and for a method that of its type. It returns "" for any other declaration.
func ownerOf(decl ast.Decl) string {
	switch decl := decl.(type) {
	case *ast.FuncDecl:
		if decl.Recv == nil {
			return decl.Name.Name
		}
		for node := range ast.Preorder(decl.Recv.List[0].Type) {
			if ident, ok := node.(*ast.Ident); ok {
				return ident.Name
			}
		}
	case *ast.GenDecl:
		if decl.Tok == token.TYPE && len(decl.Specs) == 1 {
			return decl.Specs[0].(*ast.TypeSpec).Name.Name
		}
	}
	return ""
}
