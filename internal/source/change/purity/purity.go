// Package purity decides whether a Go function literal has side effects. It errs on one side only: what it cannot prove to be free
// of them, such as a call through an interface, counts as having some.
//
// A pure function may read anything, and may panic. It may write only its own variables, and memory that it has allocated: see
// owned. A pointer that it loads from memory is never owned, so the analysis needs no model of the heap.
package purity

import (
	"go/ast"
	"go/token"
	"go/types"
)

// Source is a function's declaration, with the types of its package.
type Source struct {
	Declaration *ast.FuncDecl
	Info        *types.Info
}

// Analysis answers for one version of a program.
type Analysis struct {
	// SourceOf returns the source of a function, unless it is of a library.
	SourceOf func(*types.Func) (Source, bool)

	// Instrumentation is the path of a package whose functions are pure, and call no function value that is not.
	Instrumentation string

	frames map[call]*frame
}

// call is a function, with a bit for each of its receiver and parameters that refers to memory which the caller owns.
type call struct {
	function *types.Func
	owned    uint64
}

// Pure reports whether calling a function literal has no side effect.
func (a *Analysis) Pure(literal *ast.FuncLit, info *types.Info) bool {
	q := query{Analysis: a, visited: map[*frame]bool{}}
	return q.pure(a.newFrame(literal, literal.Type, literal.Body, info, nil, 0))
}

// query is one question to an Analysis. A frame is visited once: if it is not pure, the answer is no anyway.
type query struct {
	*Analysis
	visited map[*frame]bool
}

func (q query) pure(f *frame) bool {
	if q.visited[f] {
		return true
	}
	q.visited[f] = true
	pure := true
	called := map[ast.Node]bool{} // the expressions that name a function in a static call
	ast.Inspect(f.body, func(n ast.Node) bool {
		if !pure || n == nil {
			return false
		}
		if c, ok := n.(*ast.CallExpr); ok {
			function, _ := f.callee(c.Fun)
			if q.isInstrumentation(function) && len(c.Args) > 0 && isFuncLit(c.Args[len(c.Args)-1]) {
				return false
			}
			if function != nil {
				markName(c.Fun, called)
			}
		}
		pure = called[n] || q.allows(f, n)
		if selector, ok := n.(*ast.SelectorExpr); ok {
			called[selector.Sel] = true // it was checked with the selector
		}
		return pure
	})
	return pure
}

func isFuncLit(e ast.Expr) bool {
	_, ok := e.(*ast.FuncLit)
	return ok
}

// markName marks a function's name, with the parentheses and type arguments around it.
func markName(e ast.Expr, marks map[ast.Node]bool) {
	marks[e] = true
	switch e := e.(type) {
	case *ast.ParenExpr:
		markName(e.X, marks)
	case *ast.IndexExpr:
		markName(e.X, marks)
	case *ast.IndexListExpr:
		markName(e.X, marks)
	}
}

func (a *Analysis) isInstrumentation(function *types.Func) bool {
	return function != nil && function.Pkg() != nil && function.Pkg().Path() == a.Instrumentation
}

// allows checks one node, without its children.
func (q query) allows(f *frame, n ast.Node) bool {
	switch n := n.(type) {
	case *ast.GoStmt, *ast.SendStmt, *ast.SelectStmt:
		return false
	case *ast.AssignStmt:
		return n.Tok == token.DEFINE || f.writable(n.Lhs...)
	case *ast.IncDecStmt:
		return f.writable(n.X)
	case *ast.RangeStmt:
		_, receives := f.underlying(n.X).(*types.Chan)
		return !receives && (n.Tok != token.ASSIGN || f.writable(n.Key, n.Value))
	case *ast.UnaryExpr:
		return n.Op != token.ARROW
	case *ast.CallExpr:
		return q.allowsCall(f, n) && q.allowsValue(f, n)
	case ast.Expr:
		return q.allowsValue(f, n)
	}
	return true
}

// allowsValue refuses a function value that may have side effects. So every function value that a pure function passes around is pure,
// and to call one needs no further check.
func (q query) allowsValue(f *frame, e ast.Expr) bool {
	tv, recorded := f.info.Types[e]
	if !recorded || !tv.IsValue() || tv.IsNil() || !isFunction(tv.Type) {
		return true
	}
	if function, _ := f.callee(e); function != nil {
		for parameter := range function.Signature().Params().Variables() {
			if isFunction(parameter.Type()) { // generic code could pass it one from memory
				return false
			}
		}
		return q.allowsFunction(call{function: function.Origin()})
	}
	switch e := e.(type) {
	case *ast.FuncLit, *ast.ParenExpr:
		return true
	case *ast.Ident:
		return f.pureFunctions[f.info.ObjectOf(e)]
	case *ast.CallExpr:
		function, _ := f.callee(e.Fun)
		if function == nil {
			return f.info.Types[e.Fun].IsType()
		}
		return isFunction(function.Origin().Signature().Results().At(0).Type()) // and not a type parameter
	}
	return false
}

func isFunction(t types.Type) bool {
	_, ok := t.Underlying().(*types.Signature)
	return ok
}

func (q query) allowsCall(f *frame, c *ast.CallExpr) bool {
	if f.info.Types[c.Fun].IsType() {
		return true
	}
	switch f.builtin(c) {
	case "":
	case "append", "clear", "copy", "delete": // append writes to spare capacity
		return f.owned(c.Args[0])
	case "cap", "complex", "imag", "len", "make", "max", "min", "new", "panic", "real":
		return true
	default:
		return false
	}
	if target, static := f.callOf(c); static {
		return q.allowsFunction(target)
	}
	if f.info.TypeOf(c.Fun) == nil {
		return false
	}
	return isFunction(f.info.TypeOf(c.Fun)) // which allowsValue checks
}

func (q query) allowsFunction(c call) bool {
	if q.isInstrumentation(c.function) {
		return true
	}
	if callee := q.frameOf(c); callee != nil {
		return q.pure(callee)
	}
	return libraryAllows(c)
}
