package change

import (
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strings"
)

// Module is the path of the module that has the node.
const Module = "github.com/lifegraph-os/lgos-sim"

// valueKey identifies a constant or variable at package level.
type valueKey struct{ folder, name string }

// addValues notes that some lines change what a declaration declares, unless it is a function. It reports whether that is new.
func (f *finder) addValues(d *declaration, lines ...lineKey) (added bool) {
	spec, ok := d.node.(*ast.ValueSpec)
	if !ok {
		return false
	}
	for _, name := range spec.Names {
		key := valueKey{d.file.folder(), name.Name}
		for _, line := range lines {
			if name.Name != "_" && !slices.Contains(f.values[key], line) {
				f.values[key] = append(f.values[key], line)
				added = true
			}
		}
	}
	return added
}

// followValues adds the uses of the changed values, and of those that are computed from them.
func (f *finder) followValues() {
	for more := len(f.values) > 0; more; {
		more = false
		for _, file := range f.change.files {
			for _, d := range file.declarations {
				more = f.followIn(d) || more
			}
		}
	}
}

// followIn adds the uses in one declaration, and reports whether they change a further value.
func (f *finder) followIn(d *declaration) (more bool) {
	d.eachUse(func(key valueKey, at token.Pos) {
		lines := f.values[key]
		if len(lines) > 0 && !f.addAt(d, at, lines...) {
			more = f.addValues(d, lines...) || more
		}
	})
	return more
}

// eachUse calls visit for each name that may refer to a value at package level. It does without types, which would take a
// compilation. So it misses the uses of a name in a function that also declares it, and as the key of a named map type.
func (d *declaration) eachUse(visit func(valueKey, token.Pos)) {
	local := localNames(d.node)
	fields := map[*ast.Ident]bool{}
	inspect := func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			fields[n.Sel] = true
			if x, ok := n.X.(*ast.Ident); ok && !local[x.Name] {
				visit(valueKey{d.file.importedAs(x.Name), n.Sel.Name}, n.Pos())
			}
		case *ast.CompositeLit:
			markFieldKeys(n, fields)
		case *ast.FuncDecl:
			fields[n.Name] = true
		case *ast.Ident:
			if !local[n.Name] && !fields[n] {
				visit(valueKey{d.file.folder(), n.Name}, n.Pos())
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

// importedAs returns the folder of the package of this module that a file knows under a name, or "".
func (f *file) importedAs(name string) string {
	for _, spec := range f.tree.Imports {
		folder, ours := strings.CutPrefix(strings.Trim(spec.Path.Value, "\"`"), Module+"/")
		known := path.Base(folder)
		if spec.Name != nil {
			known = spec.Name.Name
		}
		if ours && known == name {
			return folder
		}
	}
	return ""
}
