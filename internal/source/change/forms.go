package change

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strconv"
	"strings"
)

// This file writes the probes for a changed expression. A condition is wrapped where it stands, and so is evaluated once as before.
// A value is left alone, and a probe before it evaluates both versions again: to wrap it could change its type, or when it is read.
//
// The whole old expression is the best to compare with. If that has side effects, ever smaller parts around the edit are tried.

// form is one way to probe an expression: text that goes before and after a range of the file, which may be empty.
type form struct {
	kind             Kind
	from, to         int // offsets
	opening, closing string
}

// blockMark stands for the number of the block in the text of a form. Go code cannot contain it.
const blockMark = "\x00"

func (f form) insertions(block int) []insertion {
	number := strings.NewReplacer(blockMark, strconv.Itoa(block))
	opening, closing := number.Replace(f.opening), number.Replace(f.closing)
	if f.from == f.to {
		return []insertion{{at: f.from, text: opening + closing, rank: standsAlone}}
	}
	return []insertion{{at: f.from, text: opening, rank: opens, otherEnd: f.to}, {at: f.to, text: closing, rank: closesWrapper, otherEnd: f.from}}
}

func (a *aligner) form(kind Kind, from, to token.Pos, opening, closing string) form {
	return form{kind, a.is.file.positions.Offset(from), a.is.file.positions.Offset(to), opening, closing}
}

// evaluate returns code that runs the body of a function which returns a bool.
func evaluate(body string) string {
	return fmt.Sprintf("lgosProbe.Old(%s, func() bool { %s })", blockMark, body)
}

// comparison returns the beginning of a call that compares its last argument with an old condition.
func comparison(old string) string {
	return fmt.Sprintf("lgosProbe.Compare(%s, %s, ", blockMark, evaluate("return bool("+old+")"))
}

func note(body string) string {
	return fmt.Sprintf("lgosProbe.Note(%s, %s)", blockMark, evaluate(body))
}

func differ(a, b string) string { return fmt.Sprintf("return lgosProbe.Differ(%s, %s)", a, b) }

// noteAt returns a statement that notes a difference if the body of a function returns true, unless the position is not valid.
func (a *aligner) noteAt(at token.Pos, body string) []form {
	if !at.IsValid() {
		return nil
	}
	return []form{a.form(Difference, at, at, ";"+note(body), ";")}
}

func (a *aligner) same(old, now ast.Expr) bool { return a.was.outline(old) == a.is.outline(now) }

// condition probes a condition if it has changed, or if what it tests has.
func (a *aligner) condition(old, now ast.Expr, inputChanged bool) {
	if now == nil {
		return
	}
	a.literals(old, now)
	a.probeCondition(old, now, inputChanged)
}

func (a *aligner) probeCondition(old, now ast.Expr, inputChanged bool) {
	unchanged := a.same(old, now)
	if unchanged && !inputChanged {
		return
	}
	x := a.newCandidate(a.displayEdit(old, now), now.Pos())
	x.Condition = true
	if a.info.Types[now].Value == nil {
		x.outcomes = new(a.form(Outcome, now.Pos(), now.End(), "lgosProbe.Outcome("+blockMark+", ", ")"))
	}
	if old != nil && !unchanged {
		x.comparisons = a.conditionForms(old, now)
	}
}

// deletedCondition probes a deleted case of a switch statement with one that is always false.
func (a *aligner) deletedCondition(old ast.Expr, at token.Pos, before, after string) {
	x := a.add(a.was.display(old), at, a.form(Difference, at, at, before+comparison(a.was.code(old)), "false)"+after))
	x.Condition, x.Deleted = true, true
}

func (a *aligner) conditionForms(old, now ast.Expr) []form {
	whole := a.form(Difference, now.Pos(), now.End(), comparison(a.was.code(old)), ")")
	return append([]form{whole}, a.partForms(ast.Unparen(old), ast.Unparen(now))...)
}

// partForms returns the forms for the parts of a condition.
func (a *aligner) partForms(old, now ast.Expr) []form {
	was, is := as[ast.UnaryExpr](old), as[ast.UnaryExpr](now)
	if was.Op == token.NOT && is.Op == token.NOT {
		return a.partForms(ast.Unparen(was.X), ast.Unparen(is.X))
	}
	for _, operator := range []token.Token{token.LOR, token.LAND} {
		if as[ast.BinaryExpr](old).Op == operator || as[ast.BinaryExpr](now).Op == operator {
			return a.chainForms(operandsOf(old, operator), operandsOf(now, operator), operator)
		}
	}
	var forms []form
	for _, body := range a.partTests(old, now) {
		forms = append(forms, a.form(Difference, now.Pos(), now.End(), "("+note(body)+" == 0 && ", ")"))
	}
	return forms
}

// operandsOf returns the operands of a chain such as a || b || c.
func operandsOf(e ast.Expr, operator token.Token) []ast.Expr {
	chain, ok := e.(*ast.BinaryExpr)
	if !ok || chain.Op != operator {
		return []ast.Expr{e}
	}
	return append(operandsOf(chain.X, operator), chain.Y)
}

// chainForms leaves out the operands that two chains have in common: those before the edit, and then also those after it.
func (a *aligner) chainForms(old, now []ast.Expr, operator token.Token) (forms []form) {
	neutral, joint := strconv.FormatBool(operator == token.LAND), " "+operator.String()+" "
	var preceding, following ast.Expr // the nearest operands that are left out
	add := func() {
		texts := []string{neutral}
		for _, operand := range old {
			texts = append(texts, a.was.code(operand))
		}
		compare := comparison(strings.Join(texts, joint))
		switch {
		case len(now) > 0:
			forms = append(forms, a.form(Difference, now[0].Pos(), now[len(now)-1].End(), compare, ")"))
		case following != nil:
			forms = append(forms, a.form(Difference, following.Pos(), following.End(), "("+compare+neutral+")"+joint, ")"))
		default:
			forms = append(forms, a.form(Difference, preceding.Pos(), preceding.End(), "(", joint+compare+neutral+"))"))
		}
	}
	for len(old) > 0 && len(now) > 0 && a.same(old[0], now[0]) {
		preceding, old, now = now[0], old[1:], now[1:]
	}
	if preceding != nil {
		add()
	}
	for len(old) > 0 && len(now) > 0 && a.same(old[len(old)-1], now[len(now)-1]) {
		following, old, now = now[len(now)-1], old[:len(old)-1], now[:len(now)-1]
	}
	if following != nil {
		add()
	}
	if len(old) == 1 && len(now) == 1 {
		forms = append(forms, a.partForms(ast.Unparen(old[0]), ast.Unparen(now[0]))...)
	}
	return forms
}

// operand probes what a statement assigns or returns. A bool is a condition, unless the statement has another call: the order of
// calls is defined, but not when variables are read between them, so a further call could change what is read.
func (a *aligner) operand(old, now ast.Expr, statement ast.Stmt, at token.Pos) {
	if now == nil {
		return
	}
	basic, ok := a.info.TypeOf(now).(*types.Basic)
	isBool := ok && basic.Info()&types.IsBoolean != 0
	if isBool && !hasCall(statement, now) && !isCommaOk(statement) {
		a.probeCondition(old, now, false)
	} else {
		a.value(old, now, at)
	}
}

func isCommaOk(s ast.Stmt) bool {
	assignment := as[ast.AssignStmt](s)
	return len(assignment.Lhs) != len(assignment.Rhs)
}

// hasCall reports whether a node has a call outside one of its parts, which may be nil.
func hasCall(n, except ast.Node) (found bool) {
	ast.Inspect(n, func(n ast.Node) bool {
		_, isCall := n.(*ast.CallExpr)
		found = found || isCall && n != except
		return n != except
	})
	return found
}

// value probes a changed value with a statement at a position before it.
func (a *aligner) value(old, now ast.Expr, at token.Pos) {
	if old == nil || now == nil || a.same(old, now) {
		return
	}
	var forms []form
	for _, body := range a.valueTests(old, now) {
		forms = append(forms, a.noteAt(at, body)...)
	}
	a.add(a.displayEdit(old, now), now.Pos(), forms...)
}

// valueTests returns bodies of functions that report whether two values differ, the best first.
func (a *aligner) valueTests(old, now ast.Expr) []string {
	parts := a.partTests(ast.Unparen(old), ast.Unparen(now))
	_, isTuple := a.info.TypeOf(now).(*types.Tuple)
	if isTuple || len(literalsIn(now)) > 0 { // no two functions are equal
		return parts
	}
	return append([]string{differ(a.is.code(now), a.was.code(old))}, parts...)
}

// partTests is valueTests for the arguments or fields in which two expressions of the same shape differ.
func (a *aligner) partTests(old, now ast.Expr) []string {
	parts := slices.DeleteFunc(a.partsOf(old, now), func(p part) bool { return a.same(p.old, p.now) })
	if len(parts) == 1 && parts[0].old != nil && parts[0].now != nil {
		return a.valueTests(parts[0].old, parts[0].now)
	}
	var tests []string
	for _, p := range parts {
		switch {
		case p.old == nil:
			tests = append(tests, fmt.Sprintf("lgosProbe.IsSet(%s)", a.is.code(p.now)))
		case p.now == nil:
			tests = append(tests, fmt.Sprintf("lgosProbe.IsSet(%s)", a.was.code(p.old)))
		default:
			tests = append(tests, fmt.Sprintf("lgosProbe.Differ(%s, %s)", a.is.code(p.now), a.was.code(p.old)))
		}
	}
	if len(tests) == 0 {
		return nil
	}
	return []string{"return " + strings.Join(tests, " || ")}
}

// part is an operand in both versions of an expression. A field of a literal may be in only one.
type part struct{ old, now ast.Expr }

// partsOf pairs the operands of two expressions, if nothing else differs.
func (a *aligner) partsOf(old, now ast.Expr) []part {
	switch now := now.(type) {
	case *ast.UnaryExpr:
		if was := as[ast.UnaryExpr](old); was.Op == now.Op {
			return []part{{was.X, now.X}}
		}
	case *ast.BinaryExpr:
		// That the limits of f() > 3 and f() > 4 differ says nothing, so only a way to a changed call is followed.
		was := as[ast.BinaryExpr](old)
		parts := []part{{was.X, now.X}, {was.Y, now.Y}}
		plain := func(p part) bool { return !a.same(p.old, p.now) && !hasCall(p.now, nil) }
		if was.Op == now.Op && now.Op != token.LAND && now.Op != token.LOR && !slices.ContainsFunc(parts, plain) {
			return parts
		}
	case *ast.CallExpr:
		if was := as[ast.CallExpr](old); a.same(was.Fun, now.Fun) {
			return zip(was.Args, now.Args)
		}
	case *ast.IndexExpr:
		if was := as[ast.IndexExpr](old); a.same(was.X, now.X) {
			return []part{{was.Index, now.Index}}
		}
	case *ast.CompositeLit:
		if was, ok := old.(*ast.CompositeLit); ok && a.same(was.Type, now.Type) {
			return a.fieldsOf(was, now)
		}
	}
	return nil
}

func zip(old, now []ast.Expr) (parts []part) {
	if len(old) != len(now) {
		return nil
	}
	for i := range now {
		parts = append(parts, part{old[i], now[i]})
	}
	return parts
}

// fieldsOf pairs the elements of two literals by their keys, or else in their order.
func (a *aligner) fieldsOf(old, now *ast.CompositeLit) (parts []part) {
	unkeyed := func(e ast.Expr) bool { return as[ast.KeyValueExpr](e).Key == nil }
	if slices.ContainsFunc(old.Elts, unkeyed) || slices.ContainsFunc(now.Elts, unkeyed) {
		if slices.ContainsFunc(slices.Concat(old.Elts, now.Elts), func(e ast.Expr) bool { return !unkeyed(e) }) {
			return nil
		}
		return zip(old.Elts, now.Elts)
	}
	left := slices.Clone(old.Elts)
	for _, element := range now.Elts {
		is := as[ast.KeyValueExpr](element)
		p := part{now: is.Value}
		if i := slices.IndexFunc(left, func(e ast.Expr) bool { return a.same(as[ast.KeyValueExpr](e).Key, is.Key) }); i >= 0 {
			p.old = as[ast.KeyValueExpr](left[i]).Value
			left = slices.Delete(left, i, i+1)
		}
		parts = append(parts, p)
	}
	for _, element := range left {
		parts = append(parts, part{old: as[ast.KeyValueExpr](element).Value})
	}
	return parts
}
