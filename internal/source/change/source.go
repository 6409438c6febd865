package change

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"strings"
)

// file is a parsed source file.
type file struct {
	name         string
	text         []byte
	tree         *ast.File
	positions    *token.File
	declarations []*declaration
}

func (f *file) folder() string { return path.Dir(f.name) }

// declaration is a function, or one specification of a type, constants or variables at package level.
type declaration struct {
	name string // as Block.Function
	file *file
	node ast.Node

	// implied is what a constant's value depends on apart from its own text: the expression that it repeats, and iota.
	implied  string
	repeated []ast.Expr
}

// shortName returns its name without the package's folder.
func (d *declaration) shortName() string { return strings.TrimPrefix(d.name, d.file.folder()+".") }

func importPath(spec *ast.ImportSpec) string { return strings.Trim(spec.Path.Value, "\"`") }

func parse(name string, text []byte) (*file, error) { return parseIn(token.NewFileSet(), name, text) }

func parseIn(set *token.FileSet, name string, text []byte) (*file, error) {
	tree, err := parser.ParseFile(set, name, text, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	f := &file{name: name, text: text, tree: tree, positions: set.File(tree.FileStart)}
	for _, d := range tree.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			f.declare(functionName(d), d)
		case *ast.GenDecl:
			f.declareGroup(d)
		}
	}
	return f, nil
}

func (f *file) declare(name string, node ast.Node) *declaration {
	d := &declaration{name: f.folder() + "." + name, file: f, node: node}
	f.declarations = append(f.declarations, d)
	return d
}

func (f *file) declareGroup(group *ast.GenDecl) {
	var values []ast.Expr
	for i, spec := range group.Specs {
		if spec, isType := spec.(*ast.TypeSpec); isType {
			f.declare(spec.Name.Name, spec)
		}
		spec, ok := spec.(*ast.ValueSpec)
		if !ok {
			continue
		}
		d := f.declare(spec.Names[0].Name, spec)
		if group.Tok != token.CONST {
			continue
		}
		if len(spec.Values) > 0 {
			values = spec.Values
		} else {
			d.repeated = values
		}
		for _, value := range values {
			for _, line := range f.linesOf(value) {
				d.implied += line.tokens
			}
		}
		if strings.Contains(d.implied, " iota ") {
			d.implied += fmt.Sprint(i)
		}
	}
}

// functionName returns the name of a function, after that of its receiver's type.
func functionName(d *ast.FuncDecl) string {
	receiver := ""
	if d.Recv != nil && len(d.Recv.List) > 0 {
		ast.Inspect(d.Recv.List[0].Type, func(n ast.Node) bool {
			if name, ok := n.(*ast.Ident); ok && receiver == "" {
				receiver = name.Name + "."
			}
			return true
		})
	}
	return receiver + d.Name.Name
}
