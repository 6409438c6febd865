package repotest

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
	"testing"
)

const (
	queriesRule = "queries"
	// rawFactUses has, for each file, the number of raw facts that it may read. Those files compare a node with the reference
	// model on one exact set of operations, mean a host's own user, or are the oracle of the request. The numbers only fall.
	rawFactUses = "testdata/raw-facts.txt"
)

// sharedQueries lists the raw facts and the indexes from which a checker could build a private copy of each query.
var sharedQueries = []struct {
	query string
	facts []string
}{
	{"Truth.Works, Truth.Clock or History.HasQuorum", []string{"truth.Faults", "truth.Reach", "truth.Cuts"}},
	{"model.Connections", []string{"step.ConnUp", "map[step.Conn]"}},
	{"History.HasEffect", []string{"model.IsVoid", "model.VoidOrBeyondPolicy", "model.Strictest", "step.InspectVoid"}},
	{"Space.MayWrite or HasRole", []string{"model.Roles", "model.RoleIn", "model.RoleFor"}},
	{"History.SessionAt or HasKey", []string{"truth.Identity", "model.ShareGivesKey", `"sign_in"`}},
	{"Request.Operations or History.RequestOf", []string{"map[model.RequestID]*model.Operation", "map[model.RequestID][]*model.Operation",
		"map[*model.Request]*model.Operation", "map[*model.Request][]*model.Operation"}},
}

// queries notes a checker's use of a raw fact.
func (v *visitor) queries(n ast.Node) {
	folder, isChecker := strings.CutPrefix(v.pkg.Path(), module+"/checkers/internal/")
	if !isChecker || slices.Contains([]string{"decode", "truth", "model", "checktest"}, folder) {
		return
	}
	for _, name := range v.factNames(n) {
		for _, q := range sharedQueries {
			if slices.Contains(q.facts, name) {
				v.breach(n.Pos(), queriesRule, "uses "+name+": ask "+q.query+" instead")
			}
		}
	}
}

// factNames returns the names under which sharedQueries may list a piece of syntax.
func (v *visitor) factNames(n ast.Node) []string {
	describe := func(e ast.Expr) string { return types.TypeString(v.info.TypeOf(e), (*types.Package).Name) }
	switch n := n.(type) {
	case *ast.BasicLit:
		return []string{n.Value}
	case *ast.MapType:
		return []string{describe(n), "map[" + describe(n.Key) + "]"}
	case *ast.Ident:
		if used := v.info.Uses[n]; used != nil && used.Pkg() != nil {
			return []string{used.Pkg().Name() + "." + used.Name()}
		}
	}
	return nil
}

// TestPrivateCopiesAreFound presents the model, which answers all the questions, as if it were a checker.
func TestPrivateCopiesAreFound(t *testing.T) {
	var messages string
	for _, p := range load(t, "../..", "./checkers/internal/truth", "./checkers/internal/model") {
		checker := types.NewPackage(module+"/checkers/internal/planted", "planted")
		v := &visitor{info: p.TypesInfo, pkg: checker, fset: p.Fset, name: func(file string) string { return file }}
		if index := plantIndex(p.Types, p.TypesInfo); index != nil {
			v.queries(index)
		}
		for _, f := range p.Syntax {
			for n := range ast.Preorder(f) {
				v.queries(n)
			}
		}
		for _, b := range v.found {
			messages += b.text
		}
	}
	for _, q := range sharedQueries {
		if !strings.Contains(messages, q.query) {
			t.Errorf("the rule finds no copy of %s", q.query)
		}
	}
}

// plantIndex returns a map from requests to operations, which the model itself does not need. It is nil for other packages.
func plantIndex(model *types.Package, info *types.Info) *ast.MapType {
	if model.Name() != "model" {
		return nil
	}
	key := model.Scope().Lookup("RequestID").Type()
	value := types.NewPointer(model.Scope().Lookup("Operation").Type())
	index := &ast.MapType{Key: ast.NewIdent("RequestID")}
	info.Types[index.Key] = types.TypeAndValue{Type: key}
	info.Types[index] = types.TypeAndValue{Type: types.NewMap(key, value)}
	return index
}
