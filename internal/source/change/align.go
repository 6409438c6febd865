package change

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/pmezard/go-difflib/difflib"
)

// This file pairs the statements of a declaration with those of its earlier version, to find the expressions that have changed.

// aligner compares the two versions of one declaration. Where its methods take an old node, that is nil for new code.
type aligner struct {
	was, is side
	in      *declaration
	info    *types.Info // of the new version
	found   []*candidate
}

// candidatesIn returns the changed expressions of some declarations of a package.
func candidatesIn(p *checkedPackage, changed map[string]bool, earlier earlierCode) (list []*candidate) {
	for _, f := range p.files {
		for _, d := range f.declarations {
			if !changed[d.name] {
				continue
			}
			a := &aligner{is: side{file: f}, in: d, info: p.info}
			var old ast.Node
			for _, e := range earlier.declarations[d.name] {
				if old == nil || a.was.code(old) != a.is.code(d.node) {
					a.was, old = side{e.file, earlier.constants}, e.node
				}
			}
			a.declaration(old, d.node)
			list = append(list, a.found...)
		}
	}
	return list
}

func (a *aligner) declaration(old, now ast.Node) {
	function, ok := now.(*ast.FuncDecl)
	if !ok {
		a.literals(old, now)
		return
	}
	var body *ast.BlockStmt
	if was, ok := old.(*ast.FuncDecl); ok {
		body = was.Body
	}
	if function.Body != nil {
		a.block(body, function.Body)
	}
}

func (a *aligner) block(old, now *ast.BlockStmt) {
	var list []ast.Stmt
	if old != nil {
		list = old.List
	}
	a.statements(list, now.List, now.Lbrace+1)
}

// pair is a statement or clause in both versions, or in only one.
type pair struct {
	old, now ast.Stmt
	next     int // the index of the first new statement that is not before it
}

// pairs returns the statements that differ between two lists.
func (a *aligner) pairs(old, now []ast.Stmt) (list []pair) {
	codeOf := func(s side, statements []ast.Stmt) (texts []string) {
		for _, statement := range statements {
			texts = append(texts, s.code(statement))
		}
		return texts
	}
	was, is := codeOf(a.was, old), codeOf(a.is, now)
	for _, op := range difflib.NewMatcherWithJunk(was, is, false, nil).GetOpCodes() {
		if op.Tag == 'e' {
			continue
		}
		likeness := func(i, j int) float64 {
			if kindOf(old[i]) != kindOf(now[j]) {
				return 0
			}
			return difflib.NewMatcherWithJunk(strings.Fields(was[i]), strings.Fields(is[j]), false, nil).QuickRatio()
		}
		var match func(i1, i2, j1, j2 int)
		match = func(i1, i2, j1, j2 int) {
			i, j, found := mostAlike(i1, i2, j1, j2, likeness)
			if found {
				match(i1, i, j1, j)
				list = append(list, pair{old[i], now[j], j})
				match(i+1, i2, j+1, j2)
				return
			}
			for _, deleted := range old[i1:i2] {
				list = append(list, pair{old: deleted, next: j1})
			}
			for j := j1; j < j2; j++ {
				list = append(list, pair{now: now[j], next: j})
			}
		}
		match(op.I1, op.I2, op.J1, op.J2)
	}
	return list
}

// mostAlike returns the best pair from two ranges. One statement in place of one other needs only to be of the same kind.
func mostAlike(i1, i2, j1, j2 int, likeness func(i, j int) float64) (bestI, bestJ int, found bool) {
	best := 0.4
	if i2-i1 == 1 && j2-j1 == 1 {
		best = 0
	}
	for i := i1; i < i2; i++ {
		for j := j1; j < j2; j++ {
			if l := likeness(i, j); l > best {
				best, bestI, bestJ, found = l, i, j, true
			}
		}
	}
	return bestI, bestJ, found
}

func kindOf(s ast.Stmt) string {
	if _, ok := s.(*ast.IncDecStmt); ok {
		s = &ast.AssignStmt{}
	}
	return fmt.Sprintf("%T", s)
}

// statements compares two lists, of which the new one begins at a position.
func (a *aligner) statements(old, now []ast.Stmt, begin token.Pos) {
	for _, p := range a.pairs(old, now) {
		at := begin
		switch {
		case p.next < len(now):
			at = now[p.next].Pos()
		case len(now) > 0:
			at = now[len(now)-1].End()
		}
		if p.now != nil {
			a.statement(p.old, p.now, at)
		} else {
			a.deleted(p.old, now[p.next:], at)
		}
	}
}

// as returns a node if it has a type, and otherwise an empty node of that type.
func as[T any, P interface {
	*T
	ast.Node
}](n ast.Node) P {
	if typed, ok := n.(P); ok {
		return typed
	}
	return new(T)
}

// statement compares a statement with its earlier version. A probe can run just before it at a position, if that is valid.
func (a *aligner) statement(old, now ast.Stmt, at token.Pos) {
	if now == nil || old != nil && a.was.code(old) == a.is.code(now) {
		return
	}
	switch now := now.(type) {
	case *ast.BlockStmt:
		a.block(as[ast.BlockStmt](old), now)
	case *ast.LabeledStmt:
		a.statement(as[ast.LabeledStmt](old).Stmt, now.Stmt, at)
	case *ast.IfStmt:
		was := as[ast.IfStmt](old)
		a.statement(was.Init, now.Init, at)
		a.condition(was.Cond, now.Cond, a.was.code(was.Init) != a.is.code(now.Init))
		a.block(was.Body, now.Body)
		a.statement(was.Else, now.Else, token.NoPos)
	case *ast.ForStmt:
		was := as[ast.ForStmt](old)
		a.statement(was.Init, now.Init, at)
		a.condition(was.Cond, now.Cond, false)
		a.block(was.Body, now.Body)
	case *ast.RangeStmt:
		was := as[ast.RangeStmt](old)
		a.literals(was.X, now.X)
		a.value(was.X, now.X, at)
		a.block(was.Body, now.Body)
	case *ast.SwitchStmt:
		was := as[ast.SwitchStmt](old)
		a.statement(was.Init, now.Init, at)
		if now.Init == nil {
			a.value(was.Tag, now.Tag, at)
		}
		a.clauses(was.Body, now.Body, now.Tag == nil, was.Tag == nil)
	case *ast.TypeSwitchStmt:
		a.clauses(as[ast.TypeSwitchStmt](old).Body, now.Body, false, false)
	case *ast.SelectStmt:
	default:
		a.literals(old, now)
		a.simple(old, now, at)
	}
}

// clauses compares the bodies of two switch statements. The cases of one without a tag are conditions.
func (a *aligner) clauses(old, now *ast.BlockStmt, areConditions, wereConditions bool) {
	var list []ast.Stmt
	if old != nil {
		list = old.List
	}
	for _, p := range a.pairs(list, now.List) {
		was := as[ast.CaseClause](p.old)
		if p.now == nil {
			if areConditions && wereConditions {
				a.deletedCase(was, now.List, p.next)
			}
			continue
		}
		is := p.now.(*ast.CaseClause)
		if areConditions {
			a.cases(was.List, is.List, wereConditions)
		}
		a.statements(was.Body, is.Body, is.Colon+1)
	}
}

// cases compares the conditions of one clause.
func (a *aligner) cases(old, now []ast.Expr, comparable bool) {
	for i, condition := range now {
		same := func(e ast.Expr) bool { return a.was.code(e) == a.is.code(condition) }
		switch {
		case slices.ContainsFunc(old, same):
		case comparable && len(old) == len(now):
			a.condition(old[i], condition, false)
		default:
			a.condition(nil, condition, false)
		}
	}
	for _, condition := range old {
		same := func(e ast.Expr) bool { return a.was.code(condition) == a.is.code(e) }
		if comparable && len(old) > len(now) && len(now) > 0 && !slices.ContainsFunc(now, same) {
			a.deletedCondition(condition, now[len(now)-1].End(), ", ", "")
		}
	}
}

// deletedCase probes the conditions of a deleted clause in a neighbour of it.
func (a *aligner) deletedCase(old *ast.CaseClause, clauses []ast.Stmt, next int) {
	conditionsAt := func(i int) []ast.Expr {
		if i < 0 || i >= len(clauses) {
			return nil
		}
		return clauses[i].(*ast.CaseClause).List
	}
	following, preceding := conditionsAt(next), conditionsAt(next-1)
	for _, condition := range old.List {
		switch {
		case len(following) > 0:
			a.deletedCondition(condition, following[0].Pos(), "", ", ")
		case len(preceding) > 0:
			a.deletedCondition(condition, preceding[len(preceding)-1].End(), ", ", "")
		}
	}
}

// literals compares the outermost function literals of two nodes, in their order.
func (a *aligner) literals(old, now ast.Node) {
	was, is := literalsIn(old), literalsIn(now)
	for i, literal := range is {
		if len(was) == len(is) {
			a.block(was[i].Body, literal.Body)
		} else {
			a.block(nil, literal.Body)
		}
	}
}

func literalsIn(n ast.Node) (list []*ast.FuncLit) {
	if n == nil {
		return nil
	}
	ast.Inspect(n, func(n ast.Node) bool {
		literal, ok := n.(*ast.FuncLit)
		if ok {
			list = append(list, literal)
		}
		return !ok
	})
	return list
}

// simple compares statements that contain no others.
func (a *aligner) simple(old, now ast.Stmt, at token.Pos) {
	switch now := now.(type) {
	case *ast.ReturnStmt:
		was := as[ast.ReturnStmt](old).Results
		for i, result := range now.Results {
			var earlier ast.Expr
			if len(was) == len(now.Results) {
				earlier = was[i]
			}
			a.operand(earlier, result, now, at)
		}
	case *ast.ExprStmt:
		a.value(as[ast.ExprStmt](old).X, now.X, at)
	case *ast.AssignStmt, *ast.IncDecStmt:
		a.assignments(old, now, at)
	}
}

// write is one target of an assignment.
type write struct {
	target   ast.Expr
	operator string   // as in "+=", "++" or ":="
	value    ast.Expr // nil for ++ and --
}

// writesOf returns the targets of a statement. Of several that share one value, it returns the first.
func writesOf(s ast.Stmt) (list []write) {
	switch s := s.(type) {
	case *ast.IncDecStmt:
		return []write{{target: s.X, operator: s.Tok.String()}}
	case *ast.AssignStmt:
		for i, value := range s.Rhs[:min(len(s.Rhs), len(s.Lhs))] { // the old code need not compile
			list = append(list, write{s.Lhs[i], s.Tok.String(), value})
		}
	}
	return list
}

// result returns code for the value that the target gets.
func (w write) result(s side) string {
	switch {
	case w.value == nil:
		return fmt.Sprintf("%s %s 1", s.code(w.target), w.operator[:1])
	case w.replaces():
		return s.code(w.value)
	}
	return fmt.Sprintf("%s %s (%s)", s.code(w.target), strings.TrimSuffix(w.operator, "="), s.code(w.value))
}

func (w write) replaces() bool { return w.operator == "=" || w.operator == ":=" }

// assignments compares what two statements write, target by target.
func (a *aligner) assignments(old, now ast.Stmt, at token.Pos) {
	was := writesOf(old)
	for _, w := range writesOf(now) {
		i := slices.IndexFunc(was, func(other write) bool { return a.was.code(other.target) == a.is.code(w.target) })
		switch {
		case i < 0:
			a.operand(nil, w.value, now, at)
			if old != nil {
				a.loneWrite(w, a.is, at)
			}
			continue
		case was[i].operator == w.operator || was[i].replaces() && w.replaces():
			a.operand(was[i].value, w.value, now, at)
		default:
			a.add(a.is.display(now), now.Pos(), a.noteAt(at, differ(w.result(a.is), was[i].result(a.was)))...)
		}
		was = slices.Delete(was, i, i+1)
	}
	for _, w := range was {
		a.loneWrite(w, a.was, at)
	}
}

// loneWrite probes a write that only one version makes. It is a difference if it changes its target.
func (a *aligner) loneWrite(w write, s side, at token.Pos) {
	target, value := s.code(w.target), w.result(s)
	if w.operator == ":=" || target == "_" || !at.IsValid() {
		return
	}
	var forms []form
	if _, indexed := w.target.(*ast.IndexExpr); indexed { // this compiles only for a map, in which even a zero value adds a key
		forms = a.noteAt(at, fmt.Sprintf("lgosValue, lgosFound := %s; return !lgosFound || lgosProbe.Differ(lgosValue, %s)", target, value))
	}
	text := s.display(w.target) + w.operator
	if w.value != nil {
		text = fmt.Sprintf("%s %s %s", s.display(w.target), w.operator, s.display(w.value))
	}
	if x := a.add(text, at, append(forms, a.noteAt(at, differ(target, value))...)...); x != nil {
		x.Deleted = s.file != a.is.file
	}
}

// deleted probes a deleted statement at a position, which some new statements follow.
func (a *aligner) deleted(old ast.Stmt, following []ast.Stmt, at token.Pos) {
	for _, w := range writesOf(old) {
		a.loneWrite(w, a.was, at)
	}
	guard, ok := old.(*ast.IfStmt)
	if !ok || guard.Else != nil {
		return
	}
	differs := a.was.code(guard.Cond)
	bodyStays := len(guard.Body.List) > 0 && len(following) > 0 && a.was.code(guard.Body.List[0]) == a.is.code(following[0])
	if bodyStays {
		differs = "!(" + differs + ")"
	}
	x := a.add(a.was.display(guard.Cond), at, a.noteAt(at, a.was.code(guard.Init)+"; return bool("+differs+")")...)
	x.Condition, x.Deleted = true, true
}

// add adds a candidate with some comparisons, if there are any.
func (a *aligner) add(text string, at token.Pos, comparisons ...form) *candidate {
	if len(comparisons) == 0 {
		return nil
	}
	x := a.newCandidate(text, at)
	x.comparisons = comparisons
	return x
}

func (a *aligner) newCandidate(text string, at token.Pos) *candidate {
	f := a.is.file
	x := &candidate{Expression: Expression{File: f.name, Line: f.positions.PositionFor(at, false).Line, Text: text}, in: a.in}
	a.found = append(a.found, x)
	return x
}
