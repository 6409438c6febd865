package mutants

import (
	"bytes"
	_ "embed"
	"fmt"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// schema is a package with many edits, each behind a switch. It is compiled once, and an environment variable selects
// the active edit (R. Untch, A. J. Offutt, M. J. Harrold: Mutation analysis using mutant schemata, ISSTA 1993). With no
// edit active it can record which edits would change a value, so that runs which an edit cannot affect are skipped
// (weak mutation: W. E. Howden, IEEE TSE 8(4), 1982).
type schema struct {
	files    map[string][]byte // edited and support files, by slash path in the module
	switches map[int]int       // site index to switch number, from 1; other sites need their own build
}

// Environment variables that the switch reads: the number of the active edit, and the file to record coverage in.
const (
	switchOn     = "LGOS_MUTANT"
	switchRecord = "LGOS_MUTANT_RECORD"
)

//go:embed schema_operators.go.txt
var schemaOperators string

//go:embed schema_switch.go.txt
var schemaSwitch string

// schema puts as many of the sites behind switches as the package's types allow.
func (p *sourcePackage) schema(root string, sites []Site) (*schema, error) {
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}}
	self, err := p.types.Check(p.path, p.fset, p.trees, info)
	if err != nil {
		return nil, fmt.Errorf("package %s: %w", p.dir, err)
	}
	x := &schema{files: map[string][]byte{}, switches: map[int]int{}}
	sources := map[string][]byte{}
	for _, s := range sites {
		if sources[s.File] == nil {
			if sources[s.File], err = os.ReadFile(filepath.Join(root, filepath.FromSlash(s.File))); err != nil {
				return nil, err
			}
		}
	}
	edit := func(numbers map[int]int) map[string][]byte {
		files := map[string][]byte{}
		for _, tree := range p.trees {
			name := p.file(tree)
			if sources[name] == nil {
				continue
			}
			e := &editor{fset: p.fset, tree: tree, source: sources[name], info: info, self: self, at: map[int][]switchedEdit{}}
			for i, k := range numbers {
				if sites[i].File == name {
					e.at[sites[i].offset] = append(e.at[sites[i].offset], switchedEdit{sites[i].To, k})
				}
			}
			if len(e.at) > 0 {
				if b, ok := e.edited(); ok {
					files[name] = b
				}
			}
		}
		return files
	}
	for i := range sites {
		if k := len(x.switches) + 1; sites[i].keepsOperands(sources[sites[i].File]) && p.typeChecks(edit(map[int]int{i: k})) {
			x.switches[i] = k
		}
	}
	if x.files = edit(x.switches); len(x.switches) > 0 && !p.typeChecks(x.files) {
		return nil, fmt.Errorf("package %s: its edits do not compile together", p.dir)
	}
	for name, text := range map[string]string{"operators": schemaOperators, "switch": schemaSwitch} {
		x.files[path.Join(p.dir, "lgos_mutants_"+name+".go")] = []byte(p.withPackageName(text))
	}
	return x, nil
}

// file returns the path of a tree's file in the module.
func (p *sourcePackage) file(tree *ast.File) string {
	return path.Join(p.dir, filepath.Base(p.fset.File(tree.Package).Name()))
}

// withPackageName rewrites a support file's package clause to name this package.
func (p *sourcePackage) withPackageName(text string) string {
	return strings.Replace(text, "package search", "package "+p.trees[0].Name.Name, 1)
}

// keepsOperands reports whether the operator has the same operands after the edit. A change of precedence can regroup
// them, which a switch cannot reproduce.
func (s Site) keepsOperands(source []byte) bool {
	operands := func(text []byte) (begin, end int) {
		fset := token.NewFileSet()
		tree, err := parser.ParseFile(fset, s.File, text, parser.SkipObjectResolution)
		if err != nil {
			return -1, -1
		}
		ast.Inspect(tree, func(n ast.Node) bool {
			if b, ok := n.(*ast.BinaryExpr); ok && fset.Position(b.OpPos).Offset == s.offset {
				begin, end = fset.Position(b.Pos()).Offset, fset.Position(b.End()).Offset
			}
			return true
		})
		return begin, end
	}
	b0, e0 := operands(source)
	b1, e1 := operands(s.apply(source))
	return b0 == b1 && (e0 == 0 || e0-len(s.From) == e1-len(s.To))
}

// typeChecks reports whether the package type-checks with the given files replaced. It is false for no files, which
// means that the edit could not be applied.
func (p *sourcePackage) typeChecks(files map[string][]byte) bool {
	if len(files) == 0 {
		return false
	}
	trees := slices.Clone(p.trees)
	for i, tree := range trees {
		name := p.file(tree)
		if files[name] == nil {
			continue
		}
		t, err := parser.ParseFile(p.fset, name, files[name], parser.SkipObjectResolution)
		if err != nil {
			return false
		}
		trees[i] = t
	}
	declared := "\nvar mutantOn int\nfunc mutantReached(int) {}\n"
	t, err := parser.ParseFile(p.fset, "operators", p.withPackageName(schemaOperators)+declared, parser.SkipObjectResolution)
	if err != nil {
		return false
	}
	_, err = p.types.Check(p.path, p.fset, append(trees, t), nil)
	return err == nil
}

// switchedEdit is an edit and its switch number.
type switchedEdit struct {
	to     string
	number int
}

// editor inserts switches into one file.
type editor struct {
	fset        *token.FileSet
	tree        *ast.File
	source      []byte
	info        *types.Info
	self        *types.Package
	at          map[int][]switchedEdit // by token offset
	nodes       []ast.Node             // nodes with edits, outermost first
	inBlock     map[ast.Node]bool      // statements directly in a block; others cannot be replaced by a block
	unsupported bool                   // some edit cannot be made in place
}

// edited returns the file with its switches, or false if one cannot be inserted.
func (e *editor) edited() ([]byte, bool) {
	e.inBlock = map[ast.Node]bool{}
	ast.Inspect(e.tree, func(n ast.Node) bool {
		var list []ast.Stmt
		switch n := n.(type) {
		case *ast.BlockStmt:
			list = n.List
		case *ast.CaseClause:
			list = n.Body
		case *ast.CommClause:
			list = n.Body
		}
		for _, s := range list {
			e.inBlock[s] = true
		}
		if _, pos, _ := tokenOf(n); pos.IsValid() && len(e.at[e.offset(pos)]) > 0 {
			e.nodes = append(e.nodes, n)
		}
		return true
	})
	text := e.span(e.tree.FileStart, e.tree.FileEnd)
	b, err := format.Source([]byte(text))
	return b, err == nil && !e.unsupported
}

func (e *editor) offset(p token.Pos) int { return e.fset.Position(p).Offset }

// span returns the text of a range of the file, with its switches.
func (e *editor) span(from, to token.Pos) string {
	var b bytes.Buffer
	for _, n := range e.nodes {
		if n.Pos() >= from && n.End() <= to {
			b.Write(e.source[e.offset(from):e.offset(n.Pos())])
			b.WriteString(e.node(n))
			from = n.End()
		}
	}
	b.Write(e.source[e.offset(from):e.offset(to)])
	return b.String()
}

// exprText returns the text of an expression, with its switches.
func (e *editor) exprText(n ast.Node) string { return e.span(n.Pos(), n.End()) }

// node returns the text of a syntax node that has edits.
func (e *editor) node(n ast.Node) string {
	_, pos, _ := tokenOf(n)
	edits := e.at[e.offset(pos)]
	switch n := n.(type) {
	case *ast.BinaryExpr:
		return e.binary(n, edits)
	case *ast.UnaryExpr:
		switch {
		case n.Op != token.SUB:
		case e.constant(n):
			return e.either(n, edits[0], e.exprText(n.X), "-"+e.exprText(n.X))
		default:
			return fmt.Sprintf("mutantNeg[%s](%s, %d)", e.typeOf(n.X), e.exprText(n.X), edits[0].number)
		}
	case *ast.IncDecStmt:
		x := e.exprText(n.X)
		return e.choice(n, edits, x+n.Tok.String(), func(to string) string { return x + to })
	case *ast.AssignStmt:
		x, y := e.exprText(n.Lhs[0]), e.exprText(n.Rhs[0])
		return e.choice(n, edits, x+n.Tok.String()+y, func(to string) string { return x + to + y })
	case *ast.BranchStmt:
		label := ""
		if n.Label != nil {
			label = " " + n.Label.Name
		}
		if e.inBlock[n] {
			return e.choice(n, edits, n.Tok.String()+label, func(to string) string { return to + label })
		}
	}
	e.unsupported = true
	return string(e.source[e.offset(n.Pos()):e.offset(n.End())])
}

// choice returns an if-else chain over a statement's variants, wrapped in a function call where no block is allowed.
func (e *editor) choice(n ast.Stmt, edits []switchedEdit, text string, edited func(to string) string) string {
	var b strings.Builder
	for _, x := range edits {
		fmt.Fprintf(&b, "if mutantIs(%d) { %s } else ", x.number, edited(x.to))
	}
	fmt.Fprintf(&b, "{ %s }", text)
	if e.inBlock[n] {
		return b.String()
	}
	return "func() { " + b.String() + " }()"
}

// operands maps operators to their functions in schema_operators.go.txt.
var operands = map[token.Token]string{
	token.ADD: "Add", token.SUB: "Sub", token.MUL: "Mul", token.QUO: "Quo", token.REM: "Rem",
	token.AND: "And", token.OR: "Or", token.XOR: "Xor", token.AND_NOT: "AndNot", token.SHL: "Shl", token.SHR: "Shr",
}

// comparisons maps comparison operators to their functions there, and to their boundary edits.
var comparisons = map[token.Token][2]string{
	token.LSS: {"Less", "<="}, token.LEQ: {"LessOrEqual", "<"}, token.GTR: {"Greater", ">="}, token.GEQ: {"GreaterOrEqual", ">"},
}

func (e *editor) binary(n *ast.BinaryExpr, edits []switchedEdit) string {
	x, y := e.exprText(n.X), e.exprText(n.Y)
	is := "mutantIs(" + strconv.Itoa(edits[0].number) + ")"
	if e.constant(n) {
		return e.either(n, edits[0], x+edits[0].to+y, x+n.Op.String()+y)
	}
	switch n.Op {
	case token.EQL, token.NEQ:
		return fmt.Sprintf("((%s %s %s) != %s)", x, n.Op, y, is)
	case token.LAND, token.LOR: // De Morgan's laws keep one copy of each operand, and short-circuiting
		return fmt.Sprintf("((((%s) != %s) %s ((%s) != %s)) != %s)", x, is, n.Op, y, is, is)
	}
	if c, ok := comparisons[n.Op]; ok {
		boundary, negation := -2, -2 // no switch
		for _, s := range edits {
			if s.to == c[1] {
				boundary = s.number
			} else {
				negation = s.number
			}
		}
		return fmt.Sprintf("mutant%s[%s](%s, %s, %d, %d)", c[0], e.typeOf(n.X), x, y, boundary, negation)
	}
	args := e.typeOf(n.X)
	if n.Op == token.SHL || n.Op == token.SHR {
		args += ", " + e.typeOf(n.Y)
	}
	return fmt.Sprintf("mutant%s[%s](%s, %s, %d)", operands[n.Op], args, x, y, edits[0].number)
}

// either returns a run-time choice between two constants. Comparisons of constants have several edits and are not
// supported.
func (e *editor) either(n ast.Expr, edit switchedEdit, edited, plain string) string {
	if b, ok := n.(*ast.BinaryExpr); ok && operands[b.Op] == "" {
		e.unsupported = true
	}
	return fmt.Sprintf("mutantEither[%s](%s, %s, %d)", e.typeOf(n), edited, plain, edit.number)
}

// constant reports whether x is a constant expression, which its context may require.
func (e *editor) constant(x ast.Expr) bool { return e.info.Types[x].Value != nil }

// typeOf returns an expression's type as the file would spell it.
func (e *editor) typeOf(x ast.Expr) string {
	t := e.info.TypeOf(x)
	if t == nil {
		e.unsupported = true
		return ""
	}
	return types.TypeString(types.Default(t), func(p *types.Package) string {
		if p == e.self {
			return ""
		}
		for _, i := range e.tree.Imports {
			if name, err := strconv.Unquote(i.Path.Value); err == nil && name == p.Path() {
				if i.Name != nil {
					return i.Name.Name
				}
				return p.Name()
			}
		}
		e.unsupported = true
		return p.Name()
	})
}
