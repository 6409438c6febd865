package repotest

import (
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"regexp"
	"slices"
)

const (
	versionsRule = "versions"
	// olderComparisons has, for each file, the number of comparisons of versions that it may keep. The numbers only fall.
	olderComparisons = "testdata/version-comparisons.txt"
)

// versionName matches the names that the code gives to releases, schemas, protocols and charter versions.
var versionName = regexp.MustCompile(`(?i:schema|protocol|release|version|charter)(Of|In)?$|^(Charter)?V\d+$`)

// versions notes a comparison of a version with a constant. It recognizes a version by the name of either side.
func (v *visitor) versions(n ast.Node) {
	isBare := false
	switch n := n.(type) {
	case *ast.BinaryExpr:
		isComparison := n.Op.Precedence() == token.EQL.Precedence()
		isBare = isComparison && (v.comparesVersion(n.X, n.Y) || v.comparesVersion(n.Y, n.X))
	case *ast.SwitchStmt:
		for _, clause := range n.Body.List {
			for _, value := range clause.(*ast.CaseClause).List {
				isBare = isBare || v.comparesVersion(n.Tag, value)
			}
		}
	case *ast.CallExpr:
		compares := slices.Contains([]string{"Speaks", "AlwaysSpeaks", "ProtocolInUse"}, v.lastName(n))
		isBare = compares && slices.ContainsFunc(n.Args, v.isVersionNumber)
	}
	if isBare {
		v.breach(n.Pos(), versionsRule, "compares a version with a constant: ask for a row of package feature by name")
	}
}

func (v *visitor) comparesVersion(x, number ast.Expr) bool {
	return v.isVersionNumber(number) && (versionName.MatchString(v.lastName(x)) || versionName.MatchString(v.lastName(number)))
}

// isVersionNumber reports whether an expression is a constant integer, other than the literal 0 that stands for no version.
func (v *visitor) isVersionNumber(e ast.Expr) bool {
	if literal, ok := e.(*ast.BasicLit); ok && literal.Value == "0" {
		return false
	}
	if named, ok := v.info.TypeOf(e).(*types.Named); ok && !versionName.MatchString(named.Obj().Name()) {
		return false // a member of another enumeration, such as step.NoteVersion
	}
	value := v.info.Types[e].Value
	return value != nil && value.Kind() == constant.Int
}

// lastName returns c for a.b.c, a.c(b) and int(a.c), and otherwise "".
func (v *visitor) lastName(e ast.Expr) string {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.CallExpr:
		if v.info.Types[e.Fun].IsType() {
			return v.lastName(e.Args[0])
		}
		return v.lastName(e.Fun)
	}
	return ""
}
