package mutants

import (
	"bytes"
	"errors"
	"fmt"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Explained is an equivalent mutant: an operator's edit that does not change behaviour, with the reason.
type Explained struct {
	File    string `yaml:"file"`
	Find    string `yaml:"find"` // occurs in the file exactly once
	Replace string `yaml:"replace"`
	Why     string `yaml:"why"`
	line    int
	source  []byte // the edited file
}

// ReadExplained reads and validates a list of equivalent mutants. Each must be an edit that an operator makes to the
// current source. Errors name the file and line.
func ReadExplained(root, path string) ([]Explained, error) {
	b, err := bounded.ReadFile(path, bounded.Limit{Bytes: 16 << 20, Of: "a list of equivalent mutants"})
	if err != nil {
		return nil, err
	}
	var list []Explained
	if err := decodeExplained(b, &list); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	var errs []error
	for i := range list {
		if field, why := list[i].check(root); why != "" {
			errs = append(errs, fmt.Errorf("%s:%d: %s: %s", path, list[i].line, field, why))
		}
	}
	return list, errors.Join(errs...)
}

func decodeExplained(b []byte, list *[]Explained) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("not YAML: %v", r)
		}
	}()
	if len(b) > maxExplained {
		return fmt.Errorf("over %d bytes", maxExplained)
	}
	f, err := scenarios.ParseYAML(b)
	if err != nil {
		return err
	}
	if len(f.Docs) == 0 || f.Docs[0].Body == nil || len(f.Docs) == 1 && f.Docs[0].Body.Type() == ast.NullType {
		return nil // only comments
	}
	seq, ok := f.Docs[0].Body.(*ast.SequenceNode)
	if !ok || len(f.Docs) != 1 {
		return errors.New("the document must be one list of {file, find, replace, why}")
	}
	if err := yaml.NodeToValue(seq, list, yaml.Strict()); err != nil {
		return err
	}
	for i, n := range seq.Values {
		(*list)[i].line = n.GetToken().Position.Line
	}
	return nil
}

const maxExplained = 1 << 20

// check returns the first invalid field and the reason.
func (e *Explained) check(root string) (field, why string) {
	switch {
	case e.File == "" || !filepath.IsLocal(filepath.FromSlash(e.File)) || !strings.HasSuffix(e.File, ".go") || strings.HasSuffix(e.File, "_test.go"):
		return "file", fmt.Sprintf("%q is not a source file in the module", e.File)
	case e.Find == "":
		return "find", "there is nothing to find"
	case strings.TrimSpace(e.Why) == "":
		return "why", "explain why the edit cannot be detected"
	}
	m := Mutant{File: e.File, Find: e.Find, Replace: e.Replace}
	sources, why := m.apply(root)
	if e.source = sources[e.File]; why != "" {
		return "find", why
	}
	text, err := os.ReadFile(filepath.Join(root, filepath.FromSlash(e.File)))
	if err != nil {
		return "file", err.Error()
	}
	_, list, err := findSites(token.NewFileSet(), root, e.File)
	if err != nil {
		return "file", err.Error()
	}
	if !slices.ContainsFunc(list, func(p syntaxSite) bool { return bytes.Equal(p.apply(text), e.source) }) {
		return "replace", "no operator makes this edit"
	}
	return "", ""
}
