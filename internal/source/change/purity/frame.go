package purity

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
)

// frame is a function as one kind of call runs it. The function literals in it belong to it.
type frame struct {
	analysis *Analysis
	root     ast.Node
	body     *ast.BlockStmt
	info     *types.Info

	ownedVariables map[types.Object]bool // those that only ever refer to owned memory
	pureFunctions  map[types.Object]bool // the variables that only ever hold pure functions
	returnsOwned   bool                  // it has one result, which is owned
}

// frameOf returns the frame of a call, or nil if the function has no source.
func (a *Analysis) frameOf(c call) *frame {
	if f, known := a.frames[c]; known {
		return f
	}
	source, ok := a.SourceOf(c.function)
	if !ok || source.Declaration.Body == nil {
		return nil
	}
	d := source.Declaration
	return a.newFrame(d, d.Type, d.Body, source.Info, c.function, c.owned)
}

// newFrame analyses the variables of a function, which is nil for a literal. Meanwhile a recursive call finds a frame whose result is not owned.
func (a *Analysis) newFrame(root ast.Node, header *ast.FuncType, body *ast.BlockStmt, info *types.Info, function *types.Func, owned uint64) *frame {
	f := &frame{analysis: a, root: root, body: body, info: info, ownedVariables: map[types.Object]bool{}, pureFunctions: map[types.Object]bool{}}
	if function != nil {
		if a.frames == nil {
			a.frames = map[call]*frame{}
		}
		a.frames[call{function, owned}] = f
		for i, input := range inputsOf(function) {
			f.ownedVariables[input] = owned>>i&1 == 1
			f.pureFunctions[input] = true
		}
		for result := range function.Signature().Results().Variables() {
			f.ownedVariables[result] = true
		}
	}
	f.solve(f.assignments())
	f.returnsOwned = header.Results.NumFields() == 1 && f.resultsAreOwned(header)
	return f
}

// inputsOf returns a function's receiver, if it has one, and its parameters.
func inputsOf(function *types.Func) (list []*types.Var) {
	if receiver := function.Signature().Recv(); receiver != nil {
		list = append(list, receiver)
	}
	return slices.AppendSeq(list, function.Signature().Params().Variables())
}

// assignment gives a variable a value, which is nil if it is not known.
type assignment struct {
	variable types.Object
	value    ast.Expr
}

// assignments returns those to the frame's variables, and at first assumes the best of each variable that the body declares with a value.
func (f *frame) assignments() (list []assignment) {
	assign := func(target, value ast.Expr) {
		name, ok := ast.Unparen(target).(*ast.Ident)
		if !ok {
			return
		}
		if declared := f.info.Defs[name]; declared != nil {
			f.ownedVariables[declared], f.pureFunctions[declared] = true, true
		}
		list = append(list, assignment{f.info.ObjectOf(name), value})
	}
	valueAt := func(values []ast.Expr, i, targets int) ast.Expr {
		if len(values) != targets {
			return nil
		}
		return values[i]
	}
	ast.Inspect(f.body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.AssignStmt:
			for i, target := range n.Lhs {
				assign(target, valueAt(n.Rhs, i, len(n.Lhs)))
			}
		case *ast.ValueSpec:
			for i, name := range n.Names {
				if len(n.Values) == 0 {
					assign(name, name) // the zero value refers to nothing
				} else {
					assign(name, valueAt(n.Values, i, len(n.Names)))
				}
			}
		case *ast.RangeStmt:
			assign(n.Key, nil)
			assign(n.Value, nil)
		case *ast.UnaryExpr:
			if n.Op == token.AND {
				assign(n.X, nil)
			}
		case *ast.SelectorExpr:
			if f.takesAddress(n) {
				assign(n.X, nil)
			}
		case *ast.FuncLit:
			if yield := f.yieldOf(n); yield != nil {
				f.pureFunctions[yield] = true
			}
		}
		return true
	})
	return list
}

// yieldOf returns the parameter of a literal that has the form of an iterator. It is the body of a loop, which is checked where it stands.
func (f *frame) yieldOf(literal *ast.FuncLit) types.Object {
	signature, ok := f.underlying(literal).(*types.Signature)
	if !ok || signature.Results().Len() > 0 || signature.Params().Len() != 1 || signature.Params().At(0).Name() != "yield" {
		return nil
	}
	return signature.Params().At(0)
}

// solve withdraws the assumptions that an assignment contradicts, until none does.
func (f *frame) solve(assignments []assignment) {
	for changed := true; changed; {
		changed = false
		for _, a := range assignments {
			if a.value == nil {
				delete(f.pureFunctions, a.variable)
			}
			if f.ownedVariables[a.variable] && (a.value == nil || !f.owned(a.value)) {
				f.ownedVariables[a.variable], changed = false, true
			}
		}
	}
}

func (f *frame) resultsAreOwned(header *ast.FuncType) bool {
	owned := true
	if names := header.Results.List[0].Names; len(names) == 1 { // a deferred call may set it
		owned = f.ownedVariables[f.info.Defs[names[0]]]
	}
	ast.Inspect(f.body, func(n ast.Node) bool {
		if r, ok := n.(*ast.ReturnStmt); ok && len(r.Results) > 0 {
			owned = owned && f.owned(r.Results[0])
		}
		_, nested := n.(*ast.FuncLit)
		return !nested
	})
	return owned
}

// underlying returns the underlying type of an expression, or nil if the expression has an error.
func (f *frame) underlying(e ast.Expr) types.Type {
	t := f.info.TypeOf(e)
	if t == nil {
		return nil
	}
	return t.Underlying()
}

func (f *frame) isPointer(e ast.Expr) bool {
	_, ok := f.underlying(e).(*types.Pointer)
	return ok
}

func (f *frame) isArray(e ast.Expr) bool {
	_, ok := f.underlying(e).(*types.Array)
	return ok
}

// takesAddress reports whether a selector is a method with a pointer receiver, of an operand that is no pointer.
func (f *frame) takesAddress(selector *ast.SelectorExpr) bool {
	s := f.info.Selections[selector]
	if s == nil || s.Kind() != types.MethodVal {
		return false
	}
	return hasPointerReceiver(s.Obj().(*types.Func)) && !f.isPointer(selector.X)
}

func hasPointerReceiver(method *types.Func) bool {
	_, ok := method.Signature().Recv().Type().Underlying().(*types.Pointer)
	return ok
}

// writable reports whether each target, unless it is nil, is a variable of the frame or a part of owned memory.
func (f *frame) writable(targets ...ast.Expr) bool {
	return !slices.ContainsFunc(targets, func(target ast.Expr) bool { return target != nil && !f.isOwnPlace(target) })
}

func (f *frame) isOwnPlace(e ast.Expr) bool {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		variable := f.info.ObjectOf(e)
		return e.Name == "_" || variable != nil && f.root.Pos() <= variable.Pos() && variable.Pos() < f.root.End()
	case *ast.CompositeLit:
		return true
	case *ast.StarExpr:
		return f.owned(e.X)
	case *ast.IndexExpr:
		if f.isArray(e.X) {
			return f.isOwnPlace(e.X)
		}
		return f.owned(e.X)
	case *ast.SelectorExpr:
		s := f.info.Selections[e]
		switch {
		case s == nil || len(s.Index()) > 1: // an embedded field may be a pointer
			return false
		case f.isPointer(e.X):
			return f.owned(e.X)
		}
		return f.isOwnPlace(e.X)
	}
	return false
}

// owned reports whether a pointer, slice or map refers to memory that was allocated during the evaluation.
func (f *frame) owned(e ast.Expr) bool {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		return f.info.Types[e].IsNil() || f.ownedVariables[f.info.ObjectOf(e)]
	case *ast.CompositeLit:
		return true
	case *ast.UnaryExpr:
		return e.Op == token.AND && f.isOwnPlace(e.X)
	case *ast.SliceExpr:
		if f.isArray(e.X) {
			return f.isOwnPlace(e.X)
		}
		return f.owned(e.X)
	case *ast.CallExpr:
		return f.resultIsOwned(e)
	}
	return false
}

func (f *frame) resultIsOwned(c *ast.CallExpr) bool {
	if f.info.Types[c.Fun].IsType() && len(c.Args) == 1 {
		basic, ok := f.underlying(c.Args[0]).(*types.Basic)
		return ok && basic.Info()&types.IsString != 0 || f.owned(c.Args[0])
	}
	switch f.builtin(c) {
	case "make", "new":
		return true
	case "append":
		return f.owned(c.Args[0])
	}
	target, static := f.callOf(c)
	if !static {
		return false
	}
	if callee := f.analysis.frameOf(target); callee != nil {
		return callee.returnsOwned
	}
	return libraryReturnsOwned(target)
}

// builtin returns the name of the built-in function that a call calls, or "".
func (f *frame) builtin(c *ast.CallExpr) string {
	if !f.info.Types[c.Fun].IsBuiltin() {
		return ""
	}
	return types.ExprString(ast.Unparen(c.Fun))
}

// callee returns the declared function or method that an expression names, and the selector of a method.
func (f *frame) callee(e ast.Expr) (function *types.Func, method *ast.SelectorExpr) {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		function, _ = f.info.Uses[e].(*types.Func)
	case *ast.SelectorExpr:
		function, _ = f.info.Uses[e.Sel].(*types.Func)
		if f.info.Selections[e] != nil {
			method = e
		}
	case *ast.IndexExpr:
		return f.callee(e.X)
	case *ast.IndexListExpr:
		return f.callee(e.X)
	}
	return function, method
}

// callOf describes a call of a declared function or method.
func (f *frame) callOf(c *ast.CallExpr) (target call, static bool) {
	function, method := f.callee(c.Fun)
	if function == nil {
		return call{}, false
	}
	target.function = function.Origin()
	first := 0
	if method != nil {
		if f.info.Selections[method].Kind() != types.MethodVal {
			return target, true
		}
		first = 1
		if f.receiverIsOwned(method, function) {
			target.owned = 1
		}
	}
	signature := function.Signature()
	for i, argument := range c.Args {
		collected := signature.Variadic() && i >= signature.Params().Len()-1 && !c.Ellipsis.IsValid()
		if !collected && f.owned(argument) {
			target.owned |= 1 << (first + i)
		}
	}
	return target, true
}

func (f *frame) receiverIsOwned(selector *ast.SelectorExpr, method *types.Func) bool {
	switch {
	case len(f.info.Selections[selector].Index()) > 1:
		return false
	case f.takesAddress(selector):
		return f.isOwnPlace(selector.X)
	case f.isPointer(selector.X) && !hasPointerReceiver(method): // the receiver is loaded from memory
		return false
	}
	return f.owned(selector.X)
}
