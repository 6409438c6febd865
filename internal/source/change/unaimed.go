package change

import (
	"bytes"
	"fmt"
	"go/ast"
	"maps"
	"slices"
	"strings"
)

// This file finds the edits that can change what a node does, but have no block.

// unaimedEdit describes such an edit.
type unaimedEdit struct {
	file, what string

	// minor marks an edit that nearly always acts through other edits, as a new field or a deleted function does. It is listed
	// only if nothing else has changed.
	minor bool
}

func (f *finder) cannotAim(file string, minor bool, format string, args ...any) {
	f.unaimed = append(f.unaimed, unaimedEdit{file, fmt.Sprintf(format, args...), minor})
}

// findUnaimed adds those that comparing the present declarations does not show. edited has the earlier text of the edited Go files.
func (f *finder) findUnaimed(edited []*file) {
	c := f.change
	present := map[string]bool{}
	for _, file := range c.files {
		for _, d := range file.declarations {
			present[d.name] = true
		}
	}
	earlier := map[string]*file{}
	for _, file := range edited {
		earlier[file.name] = file
		for _, d := range file.declarations {
			if !present[d.name] || d.isRepeatable() && !f.survives(d) {
				f.cannotAim(file.name, !f.actsWithoutCaller(d), "%s is deleted", d.shortName())
			}
		}
	}
	for _, file := range c.files {
		if !bytes.Equal(c.Before[file.name], file.text) {
			f.compareHeaders(earlier[file.name], file)
			delete(earlier, file.name)
		}
	}
	for _, deleted := range earlier {
		f.compareHeaders(deleted, nil)
	}
	for _, name := range slices.Concat(slices.Collect(maps.Keys(c.Before)), slices.Collect(maps.Keys(c.After))) {
		if !isGoSource(name) && !bytes.Equal(c.Before[name], c.After[name]) {
			f.cannotAim(name, false, "it is not Go code")
		}
	}
}

// isRepeatable reports whether a package can have several declarations of this name.
func (d *declaration) isRepeatable() bool { return d.shortName() == "init" || d.shortName() == "_" }

// survives reports whether the package has as many declarations with the name of an earlier one as before.
func (f *finder) survives(d *declaration) bool {
	left := 0
	for _, file := range f.change.files {
		if bytes.Equal(f.change.Before[file.name], file.text) {
			continue
		}
		for _, other := range file.declarations {
			if other.name == d.name {
				left++
			}
		}
	}
	return left >= len(f.earlier[d.name])
}

// actsWithoutCaller reports whether the deletion of a declaration can matter although no other line changes. A method may be found
// through an interface, or hide one of an embedded type.
func (f *finder) actsWithoutCaller(d *declaration) bool {
	function, ok := d.node.(*ast.FuncDecl)
	switch {
	case !ok:
		return false
	case function.Recv == nil:
		return function.Name.Name == "init"
	case function.Name.IsExported():
		return true
	}
	selector := []byte("." + function.Name.Name + "(")
	return slices.ContainsFunc(f.change.files, func(other *file) bool {
		return other.folder() == d.file.folder() && bytes.Contains(other.text, selector)
	})
}

// compareHeaders compares the imports and compiler directives of a file, of which either version may be nil. They follow the
// declarations that come or go.
func (f *finder) compareHeaders(was, is *file) {
	if slices.Equal(was.declaredNames(), is.declaredNames()) && !slices.Equal(was.header(), is.header()) {
		name := is
		if name == nil {
			name = was
		}
		f.cannotAim(name.name, true, "its imports or directives have changed")
	}
}

func (f *file) declaredNames() (names []string) {
	if f == nil {
		return nil
	}
	for _, d := range f.declarations {
		names = append(names, d.name)
	}
	return slices.Sorted(slices.Values(names))
}

func (f *file) header() (lines []string) {
	if f == nil {
		return nil
	}
	for _, spec := range f.tree.Imports {
		lines = append(lines, tokensOf(f.linesOf(spec))...)
	}
	for line := range strings.Lines(string(f.text)) {
		if strings.HasPrefix(line, "//go:") && !strings.HasPrefix(line, "//go:generate") {
			lines = append(lines, strings.TrimSpace(line))
		}
	}
	return slices.Sorted(slices.Values(lines))
}

// unaimedTexts returns Change.Unaimed.
func (f *finder) unaimedTexts() (list []string) {
	hasMajor := len(f.lines) > 0 || slices.ContainsFunc(f.unaimed, func(e unaimedEdit) bool { return !e.minor })
	for _, e := range f.unaimed {
		if !e.minor || !hasMajor {
			list = append(list, fmt.Sprintf("%s (%s)", e.file, e.what))
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// UnaimedText lists the first of the edits in Unaimed, and counts the others.
func (c *Change) UnaimedText() string {
	const most = 10
	text := strings.Join(c.Unaimed[:min(most, len(c.Unaimed))], ", ")
	if more := len(c.Unaimed) - most; more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	return text
}
