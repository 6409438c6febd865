package mutants

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
)

// Building takes most of a mutant's time. So the mutants that change only the bodies of functions share one binary, in
// which each such function begins with its mutated copies, and an environment variable names the active mutant.
const (
	activeMutant  = "LGOS_ACTIVE_MUTANT"
	switchPackage = "internal/activemutant" // exists only in the compiler's overlay
	switchImport  = `import lgosActive "github.com/lifegraph-os/lgos-sim/` + switchPackage + `"`

	// minSwitched is the number of mutants from which one build of nearly every package is cheaper than a build each.
	minSwitched = 8
)

// functionVariant is a mutant's version of one function.
type functionVariant struct {
	mutant string
	file   string
	offset int    // in the original file, just after the body's opening brace
	call   string // statements that run the mutated body and return
	probed bool   // the body has probes
}

func (w *mutantBuilder) switchedBinary() string { return filepath.Join(w.Temp, "switched.mutants") }

// activating returns a builder whose runs have a mutant switched on.
func (w *mutantBuilder) activating(name string) *mutantBuilder {
	active := *w
	active.env = append(slices.Clip(w.env), activeMutant+"="+name)
	return &active
}

// buildSwitched builds one binary with as many of the mutants as possible, and returns their names. The others, among
// them any that does not compile, need a build of their own.
func (w *mutantBuilder) buildSwitched(list []Mutant, tags ...string) (names map[string]bool, err error) {
	var variants []functionVariant
	for i := range list {
		if !w.suiting(list[i]).Cgo {
			variants = append(variants, list[i].variants(w.Root)...)
		}
	}
	names, _, err = w.buildVariants(variants, minSwitched, tags...)
	return names, err
}

// buildVariants builds the switched binary from the variants that compile, unless those are of too few mutants. It returns their
// mutants' names, and the overlay.
func (w *mutantBuilder) buildVariants(variants []functionVariant, least int, tags ...string) (map[string]bool, map[string][]byte, error) {
	for {
		names := map[string]bool{}
		for _, v := range variants {
			names[v.mutant] = true
		}
		if len(names) < least {
			return nil, nil, nil
		}
		files, err := switchedFiles(w.Root, variants)
		if err != nil {
			return nil, nil, err
		}
		why, err := w.build(w.switchedBinary(), "", files, tags...)
		if why == "" {
			return names, files, err
		}
		before := len(variants)
		variants = slices.DeleteFunc(variants, func(v functionVariant) bool { return strings.Contains(why, v.mutant+brokenSuffix) })
		if len(variants) == before {
			return nil, nil, nil
		}
	}
}

// brokenSuffix follows a mutant's name in the compiler's messages about its code, through a line directive.
const brokenSuffix = ".mutant.go:"

// switchedFiles returns the sources with the variants inserted, and the files that read the switch.
func switchedFiles(root string, variants []functionVariant) (map[string][]byte, error) {
	files := map[string][]byte{
		switchPackage + "/name.go":   fmt.Appendf(nil, "package activemutant\nimport \"os\"\nvar Name = os.Getenv(%q)\n", activeMutant),
		"scenarios/active_mutant.go": []byte("package scenarios\n" + switchImport + "\nfunc init() { Mutant = lgosActive.Name }\n"),
	}
	byFile := map[string][]functionVariant{}
	for _, v := range variants {
		byFile[v.file] = append(byFile[v.file], v)
	}
	for name, list := range byFile {
		source, err := os.ReadFile(filepath.Join(root, filepath.FromSlash(name)))
		if err != nil {
			return nil, err
		}
		if files[name], err = insertVariants(source, path.Base(name), list); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	return files, nil
}

// insertVariants returns a file with each variant at the start of its function. The original code keeps its line numbers.
func insertVariants(source []byte, name string, variants []functionVariant) ([]byte, error) {
	tree, err := parser.ParseFile(token.NewFileSet(), name, source, parser.PackageClauseOnly)
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(variants, func(a, b functionVariant) int { return a.offset - b.offset })
	done := int(tree.Name.End() - tree.FileStart)
	out := fmt.Appendf(nil, "%s; %s", source[:done], switchImport)
	if slices.ContainsFunc(variants, func(v functionVariant) bool { return v.probed }) {
		out = append(out, change.ProbeImport...)
	}
	for _, v := range variants {
		line := 1 + bytes.Count(source[:v.offset], []byte("\n"))
		out = fmt.Appendf(out, "%s/*line %s%s%d*/if lgosActive.Name == %q { %s }; /*line %s:%d*/",
			source[done:v.offset], v.mutant, brokenSuffix, line, v.mutant, v.call, name, line)
		done = v.offset
	}
	return append(out, source[done:]...), nil
}

// variants returns the functions that the mutant changes, or nil if it changes anything else.
func (m *Mutant) variants(root string) []functionVariant {
	sources, _ := m.apply(root)
	return m.variantsIn(root, sources)
}

// variantsIn is variants for the given texts of the mutant's files.
func (m *Mutant) variantsIn(root string, sources map[string][]byte) (all []functionVariant) {
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		original, err := os.ReadFile(filepath.Join(root, filepath.FromSlash(name)))
		if err != nil {
			return nil
		}
		changed := changedFunctions(original, sources[name])
		if changed == nil {
			return nil
		}
		for _, v := range changed {
			v.mutant, v.file = m.Name, name
			all = append(all, v)
		}
	}
	return all
}

// changedFunctions compares two versions of a file. It returns nil unless they differ only in bodies that can be switched.
func changedFunctions(original, mutated []byte) (changed []functionVariant) {
	before, after := parseFunctions(original), parseFunctions(mutated)
	if before == nil || after == nil || len(before.functions) != len(after.functions) || before.outline() != after.outline() {
		return nil
	}
	for i, f := range after.functions {
		old := before.functions[i]
		if before.text(old.Body) == after.text(f.Body) {
			continue
		}
		if strings.Contains(after.text(f.Body), "recover()") { // it has no effect in a nested call
			return nil
		}
		changed = append(changed, functionVariant{offset: before.offset(old.Body.Lbrace) + 1, call: after.asCall(f)})
	}
	return changed
}

// functionFile is a source file with those of its functions that have a body.
type functionFile struct {
	source    []byte
	start     token.Pos
	functions []*ast.FuncDecl
}

// parseFunctions returns nil if the source does not parse.
func parseFunctions(source []byte) *functionFile {
	tree, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	if err != nil {
		return nil
	}
	file := &functionFile{source: source, start: tree.FileStart}
	for _, d := range tree.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && f.Body != nil {
			file.functions = append(file.functions, f)
		}
	}
	return file
}

func (f *functionFile) offset(p token.Pos) int { return int(p - f.start) }

func (f *functionFile) text(n ast.Node) string {
	return string(f.source[f.offset(n.Pos()):f.offset(n.End())])
}

// outline returns the source without the functions' bodies.
func (f *functionFile) outline() string {
	var b []byte
	done := 0
	for _, d := range f.functions {
		b = append(b, f.source[done:f.offset(d.Body.Pos())]...)
		done = f.offset(d.Body.End())
	}
	return string(append(b, f.source[done:]...))
}

// asCall returns statements that run a function's body as a function literal, and return its results. The literal
// declares the receiver and the parameters again, so that := reuses the same variables as in the function itself.
func (f *functionFile) asCall(d *ast.FuncDecl) string {
	fields := d.Type.Params.List
	if d.Recv != nil {
		fields = slices.Concat(d.Recv.List, fields)
	}
	var params, args []string
	for _, field := range fields {
		for _, name := range field.Names {
			if name.Name == "_" {
				continue
			}
			params, args = append(params, name.Name+" "+f.text(field.Type)), append(args, name.Name)
			if _, variadic := field.Type.(*ast.Ellipsis); variadic {
				args[len(args)-1] += "..."
			}
		}
	}
	signature, call := "func("+strings.Join(params, ", ")+") ", f.text(d.Body)+"("+strings.Join(args, ", ")+")"
	if d.Type.Results == nil {
		return signature + call + "; return"
	}
	return "return " + signature + f.text(d.Type.Results) + " " + call
}
