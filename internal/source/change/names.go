package change

import (
	"go/ast"
	"go/token"
	"maps"
	"path"
	"slices"
	"strings"
)

// Module is the path of the module that has the node.
const Module = "github.com/lifegraph-os/lgos-sim"

// nameKey identifies a constant, variable or type at package level, or the fields and interface methods of one name in a package.
type nameKey struct {
	folder, name string
	member       bool
}

// outsideEdit is an edit outside any function.
type outsideEdit struct {
	d     *declaration
	line  lineKey
	isNew bool // it only declares names
}

// addOutside makes an edit outside any function count as the uses of the names that it changes. The uses of a new type or field
// are changed lines themselves, and to look for them by name would only add the uses of its namesakes.
func (f *finder) addOutside(d *declaration, e edit, earlier []*declaration) {
	line := lineKey{d.file.name, e.line}
	keys := d.namesAt(e.at)
	_, isType := d.node.(*ast.TypeSpec)
	switch {
	case !isType:
	case len(earlier) == 0:
		keys = nil
	case e.deletion:
		f.cannotAim(d.file.name, true, "%s has lost a field or method", d.shortName())
		return
	default:
		keys = slices.DeleteFunc(d.namesIn(e.line), func(key nameKey) bool { return key.member && !earlier[0].hasMember(key.name) })
	}
	f.outside = append(f.outside, outsideEdit{d: d, line: line, isNew: len(earlier) == 0 || len(keys) == 0})
	f.addNames(keys, line)
}

// findUnused notes the edits outside functions that have led to no block.
func (f *finder) findUnused() {
	for _, e := range f.outside {
		if len(f.lines[e.line]) == 0 {
			f.cannotAim(e.line.file, e.isNew, "%s has changed, and no function names what has", e.d.shortName())
		}
	}
}

// members returns the fields of a struct type, or the methods of an interface.
func (d *declaration) members() []*ast.Field {
	spec, ok := d.node.(*ast.TypeSpec)
	if !ok {
		return nil
	}
	switch t := spec.Type.(type) {
	case *ast.StructType:
		return t.Fields.List
	case *ast.InterfaceType:
		return t.Methods.List
	}
	return nil
}

func (d *declaration) hasMember(name string) bool {
	return slices.ContainsFunc(d.members(), func(member *ast.Field) bool {
		return slices.ContainsFunc(member.Names, func(other *ast.Ident) bool { return other.Name == name })
	})
}

// namesAt returns the names whose meaning depends on a position outside any function.
func (d *declaration) namesAt(at token.Pos) []nameKey {
	return d.namesOf(func(member *ast.Field) bool { return member.Pos() <= at && at < member.End() })
}

// namesIn is namesAt for a whole line.
func (d *declaration) namesIn(line int) []nameKey {
	lineOf := func(at token.Pos) int { return d.file.positions.PositionFor(at, false).Line }
	return d.namesOf(func(member *ast.Field) bool { return lineOf(member.Pos()) <= line && line <= lineOf(member.End()) })
}

// namesOf returns the names of the members that are affected, or else those of the declaration.
func (d *declaration) namesOf(affected func(*ast.Field) bool) (keys []nameKey) {
	add := func(member bool, names ...*ast.Ident) {
		for _, name := range names {
			if name.Name != "_" {
				keys = append(keys, nameKey{d.file.folder(), name.Name, member})
			}
		}
	}
	for _, member := range d.members() {
		if affected(member) {
			add(true, member.Names...)
		}
	}
	switch spec := d.node.(type) {
	case *ast.ValueSpec:
		add(false, spec.Names...)
	case *ast.TypeSpec:
		if len(keys) == 0 {
			add(false, spec.Name)
		}
	}
	return keys
}

// addNames notes that some lines change some names. It reports whether that is new.
func (f *finder) addNames(keys []nameKey, lines ...lineKey) (added bool) {
	for _, key := range keys {
		for _, line := range lines {
			if !slices.Contains(f.names[key], line) {
				f.names[key] = append(f.names[key], line)
				added = true
			}
		}
	}
	return added
}

// followNames adds the uses of the changed names, and of those that are defined through them.
func (f *finder) followNames() {
	for more := len(f.names) > 0; more; {
		more = false
		for _, file := range f.change.files {
			for _, d := range file.declarations {
				more = f.followIn(d) || more
			}
		}
	}
}

// followIn adds the uses in one declaration, and reports whether they change a further name.
func (f *finder) followIn(d *declaration) (more bool) {
	d.eachUse(func(key nameKey, at token.Pos) {
		lines := f.names[key]
		if len(lines) > 0 && !f.addAt(d, at, lines...) {
			more = f.addNames(d.namesAt(at), lines...) || more
		}
	})
	return more
}

// eachUse calls visit for each name that may refer to something at package level, or to a member of a type. It does without types,
// so it misses the uses of a name in a function that also declares it, and as the key of a named map type. A member may be that of
// any type in the file's package or in one that it imports.
func (d *declaration) eachUse(visit func(nameKey, token.Pos)) {
	local := localNames(d.node)
	if _, isType := d.node.(*ast.TypeSpec); isType {
		local = nil // a field may have the name of its type
	}
	folder, imported := d.file.folder(), d.file.importedFolders()
	others := slices.Sorted(maps.Values(imported))
	members, declared := map[*ast.Ident]bool{}, map[*ast.Ident]bool{}
	inspect := func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			if x, ok := n.X.(*ast.Ident); ok && !local[x.Name] && imported[x.Name] != "" {
				visit(nameKey{folder: imported[x.Name], name: n.Sel.Name}, n.Pos())
				return false
			}
			members[n.Sel] = true
		case *ast.CompositeLit:
			markFieldKeys(n, members)
		case *ast.FuncDecl:
			declared[n.Name] = true
		case *ast.TypeSpec:
			declared[n.Name] = true
		case *ast.Field:
			for _, name := range n.Names {
				declared[name] = true
			}
		case *ast.Ident:
			switch {
			case members[n]:
				visit(nameKey{folder, n.Name, true}, n.Pos())
				for _, other := range others {
					if n.IsExported() {
						visit(nameKey{other, n.Name, true}, n.Pos())
					}
				}
			case !local[n.Name] && !declared[n]:
				visit(nameKey{folder: folder, name: n.Name}, n.Pos())
			}
		}
		return true
	}
	ast.Inspect(d.node, inspect)
	for _, value := range d.repeated {
		ast.Inspect(value, inspect)
	}
}

// markFieldKeys marks the keys of a literal, unless it is visibly a map or an array.
func markFieldKeys(literal *ast.CompositeLit, fields map[*ast.Ident]bool) {
	switch literal.Type.(type) {
	case *ast.MapType, *ast.ArrayType:
		return
	}
	for _, element := range literal.Elts {
		if pair, ok := element.(*ast.KeyValueExpr); ok {
			name, _ := pair.Key.(*ast.Ident)
			fields[name] = true
		}
	}
}

// localNames returns the names that a declaration declares.
func localNames(root ast.Node) map[string]bool {
	names := map[string]bool{}
	declare := func(list ...ast.Expr) {
		for _, e := range list {
			if name, ok := e.(*ast.Ident); ok {
				names[name.Name] = true
			}
		}
	}
	ast.Inspect(root, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.Field:
			for _, name := range n.Names {
				declare(name)
			}
		case *ast.ValueSpec:
			for _, name := range n.Names {
				declare(name)
			}
		case *ast.AssignStmt:
			if n.Tok == token.DEFINE {
				declare(n.Lhs...)
			}
		case *ast.RangeStmt:
			declare(n.Key, n.Value)
		}
		return true
	})
	return names
}

// importedFolders returns the folders of the module's packages that a file imports, by the names under which it knows them.
func (f *file) importedFolders() map[string]string {
	folders := map[string]string{}
	for _, spec := range f.tree.Imports {
		folder, ours := strings.CutPrefix(importPath(spec), Module+"/")
		switch {
		case !ours:
		case spec.Name != nil:
			folders[spec.Name.Name] = folder
		default:
			folders[path.Base(folder)] = folder
		}
	}
	return folders
}
