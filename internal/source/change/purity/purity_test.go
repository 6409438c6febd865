package purity

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"
)

// program has a function literal for each case, named for the right answer.
const program = `package p

import (
	"crypto/sha256"
	"slices"
)

type reader interface{ read() int }

type state struct {
	n     int
	list  []int
	table map[int]int
	next  *state
	hook  func() bool
	hooks []func() bool
	r     reader
	block [4]byte
}

type outer struct{ *state }

type set []int

func (s set) mark()         { s[0] = 1 }
func (s *set) share(l []int) { *s = l }

var total int

func (s *state) get() int       { return s.n }
func (s *state) count() int     { s.n++; return s.n }
func (s state) copied() int     { s.n++; return s.n }
func (s state) deep() int       { s.list[0]++; return 0 }
func (s *state) depth() int     { if s == nil { return 0 }; return 1 + s.next.depth() }
func (s *state) walk() int      { return s.other() + s.count() }
func (s *state) other() int     { return s.walk() }
func (s *state) all() func(func(int) bool) {
	return func(yield func(int) bool) { _ = yield(s.n) }
}
func grown(l []int) []int   { return append(l, 1) }
func same(l []int) []int    { return l }
func first[T any](l []T) T  { return l[0] }
func run(f func() bool) bool { return f() }

func cases(s *state, local int, callback func() bool, c chan int) map[string]func() {
	return map[string]func(){
		"pure: getter":                 func() { _ = s.get() + s.list[local] + s.table[1] },
		"pure: value receiver":         func() { s.copied() },
		"pure: recursion":              func() { s.depth() },
		"pure: own variables":          func() { n := s.n; n++; v := *s; v.n = n; v.block[0] = 1 },
		"pure: own slice":              func() { var l []int; l = grown(l); l[0] = 2; set(l).mark() },
		"pure: own map":                func() { m := map[int]int{}; m[1] = 2; delete(m, 1) },
		"pure: own struct":             func() { v := &state{}; v.count() },
		"pure: sorted clone":           func() { slices.Sort(slices.Clone(s.list)) },
		"pure: hash":                   func() { var b [4]byte; copy(b[:], s.block[:]); sha256.Sum256(b[:]) },
		"pure: closure":                func() { f := func(n int) bool { return n > s.get() }; _ = slices.ContainsFunc(s.list, f) },
		"pure: iterator":               func() { for n := range s.all() { _ = n } },
		"effect: field":                func() { s.count() },
		"effect: through a copy":       func() { s.deep() },
		"effect: in a cycle":           func() { s.other() },
		"effect: global":               func() { total++ },
		"effect: captured variable":    func() { local = 1 },
		"effect: loop variable":        func() { for local = range 3 {} },
		"effect: map":                  func() { delete(s.table, 1) },
		"effect: spare capacity":       func() { grown(s.list) },
		"effect: sort in place":        func() { slices.Sort(s.list) },
		"effect: array":                func() { copy(s.block[:], "a") },
		"effect: alias":                func() { l := []int{1}; k := l; l = s.list; k = l; k[0] = 1 },
		"effect: returned alias":       func() { same(s.list)[0] = 1 },
		"effect: alias by address":     func() { var l set; l.share(s.list); l[0] = 1 },
		"effect: alias in own memory":  func() { v := &state{next: s}; v.next.n = 1 },
		"effect: embedded pointer":     func() { o := outer{s}; o.n = 1 },
		"effect: promoted method":      func() { o := &outer{s}; o.count() },
		"effect: interface":            func() { s.r.read() },
		"effect: function in a field":  func() { s.hook() },
		"effect: captured function":    func() { run(callback) },
		"effect: function in a loop":   func() { for _, f := range s.hooks { f() } },
		"effect: generic function":     func() { first(s.hooks)() },
		"effect: function as argument": func() { _ = slices.ContainsFunc(s.hooks, run) },
		"effect: method value":         func() { f := s.count; f() },
		"effect: in a closure":         func() { _ = slices.ContainsFunc(s.list, func(int) bool { return s.count() > 0 }) },
		"effect: channel":              func() { <-c },
		"effect: unknown library":      func() { sha256.New().Reset() },
	}
}
`

func openExport(path string) (io.ReadCloser, error) {
	file, err := exec.Command("go", "list", "-export", "-f", "{{.Export}}", path).Output()
	if err != nil {
		return nil, err
	}
	return os.Open(strings.TrimSpace(string(file)))
}

func TestPure(t *testing.T) {
	set := token.NewFileSet()
	tree, err := parser.ParseFile(set, "p.go", program, 0)
	if err != nil {
		t.Fatal(err)
	}
	info := &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Selections: map[*ast.SelectorExpr]*types.Selection{},
		Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
	}
	config := types.Config{Importer: importer.ForCompiler(set, "gc", openExport)}
	_, err = config.Check("p", set, []*ast.File{tree}, info)
	if err != nil {
		t.Fatal(err)
	}
	a := Analysis{SourceOf: func(function *types.Func) (Source, bool) {
		for _, d := range tree.Decls {
			if d, ok := d.(*ast.FuncDecl); ok && info.Defs[d.Name] == function {
				return Source{d, info}, true
			}
		}
		return Source{}, false
	}}
	cases := 0
	for n := range ast.Preorder(tree) {
		pair, _ := n.(*ast.KeyValueExpr)
		if pair == nil || !isFuncLit(pair.Value) {
			continue
		}
		cases++
		name := pair.Key.(*ast.BasicLit).Value
		if got := a.Pure(pair.Value.(*ast.FuncLit), info); got != strings.HasPrefix(name, `"pure`) {
			t.Errorf("%s: Pure is %v", name, got)
		}
	}
	if want := strings.Count(program, `"pure:`) + strings.Count(program, `"effect:`); cases != want {
		t.Errorf("%d of %d cases were tried", cases, want)
	}
}
