package api

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"

	"golang.org/x/tools/txtar"
)

// Examples are the Go programs that a manual shows. The files of one folder are one package. They are stored as an archive, which
// no formatter or renaming of the repository's Go files can change.
type Examples struct{ *txtar.Archive }

// ParseExamples reads what Bytes returned.
func ParseExamples(archive []byte) Examples { return Examples{txtar.Parse(archive)} }

// Bytes returns the archive.
func (e Examples) Bytes() []byte { return txtar.Format(e.Archive) }

// Sources returns the text of each file, for Load.
func (e Examples) Sources() (all [][]byte) {
	for _, f := range e.Files {
		all = append(all, f.Data)
	}
	return all
}

func (e Examples) byFolder() map[string][]txtar.File {
	folders := map[string][]txtar.File{}
	for _, f := range e.Files {
		folder := path.Dir(f.Name)
		folders[folder] = append(folders[folder], f)
	}
	return folders
}

// AddExamples adds every name of the module that the examples use. Their sources must have been passed to Load.
func (s *Shown) AddExamples(e Examples) error {
	for folder, files := range e.byFolder() {
		fset := token.NewFileSet()
		var parsed []*ast.File
		for _, f := range files {
			file, err := parser.ParseFile(fset, f.Name, f.Data, parser.SkipObjectResolution)
			if err != nil {
				return err
			}
			parsed = append(parsed, file)
		}
		config := types.Config{Importer: s.module}
		info := &types.Info{Uses: map[*ast.Ident]types.Object{}}
		_, err := config.Check("example/"+folder, fset, parsed, info)
		if err != nil {
			return err
		}
		for _, o := range info.Uses {
			s.add(o)
		}
	}
	return nil
}

// Compile compiles the examples against the module in root, as a module of their own, which cannot import internal packages.
// scratch is an empty folder. It links nothing, since that would take ten times as long.
func (e Examples) Compile(root, scratch string) error {
	root, err := filepath.Abs(root)
	if err != nil {
		return err
	}
	files, err := txtar.FS(e.Archive)
	if err != nil {
		return err
	}
	err = os.CopyFS(scratch, files)
	if err != nil {
		return err
	}
	// In a workspace the examples need no download, and share the module's compiled packages in Go's build cache.
	for _, args := range [][]string{{"mod", "init", "example.com/user"}, {"work", "init", ".", root}} {
		err = runGo(scratch, nil, args...)
		if err != nil {
			return err
		}
	}
	var native, agents []string
	folders := e.byFolder()
	for _, folder := range slices.Sorted(maps.Keys(folders)) {
		if slices.ContainsFunc(folders[folder], isAgent) {
			agents = append(agents, "./"+folder)
		} else {
			native = append(native, "./"+folder)
		}
	}
	err = compile(scratch, nil, native)
	if err != nil {
		return err
	}
	return compile(scratch, wasi, agents)
}

func isAgent(f txtar.File) bool { return bytes.Contains(f.Data, []byte("\n//go:wasmexport ")) }

func compile(dir string, env, folders []string) error {
	if len(folders) == 0 {
		return nil
	}
	return runGo(dir, env, append([]string{"list", "-export", "-test", "-f={{/* only errors */}}"}, folders...)...)
}

func runGo(dir string, env []string, args ...string) error {
	cmd := exec.Command("go", args...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), env...)
	out, err := cmd.CombinedOutput()
	if err != nil {
		return fmt.Errorf("go %s: %w\n%s", args[0], err, out)
	}
	return nil
}
