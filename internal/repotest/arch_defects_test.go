package repotest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const (
	// defectsRule keeps the known defects of releases out of deadlines and verdicts.
	defectsRule = "defects"
	// attributionRule makes every attribution pass through attributionFile. No file is exempt from it.
	attributionRule = "attribution"

	// attributionFile is the one file of a checker that maps a violation and its evidence to a known defect.
	attributionFile = "known_defects.go"
	// releaseModels lists the reference models and oracles that describe what an old release computes, each with what that is.
	releaseModels = "testdata/release-models.txt"
)

// releaseInName matches a name such as isMissedByV04.
var releaseInName = regexp.MustCompile(`(^v|V)0\d`)

// defects notes where a checker names a known defect, or lets one influence anything but the label of a violation.
func (v *visitor) defects(f *ast.File) {
	folder, isChecker := strings.CutPrefix(v.pkg.Path(), module+"/checkers/internal/")
	if !isChecker || slices.Contains([]string{"truth", "report", "checktest"}, folder) {
		return
	}
	if v.isInAttributionFile(f.Pos()) {
		v.verdicts(f)
		return
	}
	labels := map[ast.Expr]bool{} // the arguments of Violation.Known
	for n := range ast.Preorder(f) {
		switch n := n.(type) {
		case *ast.Ident:
			v.defectName(n)
		case *ast.CallExpr:
			if v.isMethod(n.Fun, "report.Violation", "Known") {
				labels[n.Args[0]] = true
				v.label(n.Args[0])
			} else if !labels[n] {
				v.defectResult(n)
			}
		}
	}
}

// verdicts notes where an attribution file decides a case.
func (v *visitor) verdicts(f *ast.File) {
	for n := range ast.Preorder(f) {
		call, isCall := n.(*ast.CallExpr)
		if isCall && v.isMethod(call.Fun, "*report.Property", "Check", "CheckN", "Skip", "SkipN", "Fail", "FailUnless") {
			v.breach(n.Pos(), attributionRule, "decides a case: "+attributionFile+" only names the defect of a violation")
		}
	}
}

// defectName notes a name that stands for a release or a defect.
func (v *visitor) defectName(name *ast.Ident) {
	object := v.info.ObjectOf(name)
	if object == nil || object.Pkg() == nil {
		return
	}
	isDefect := slices.Contains([]string{"truth.Gap", "[]truth.Gap", "truth.KnownGap", "*truth.KnownGap"}, shortType(object.Type()))
	if isDefect || object.Pkg().Name() == "released" || releaseInName.MatchString(name.Name) {
		v.breach(name.Pos(), defectsRule, "names a release or a defect ("+name.Name+"): find the violation here, and attribute it in "+attributionFile)
	}
}

// label notes an argument of Violation.Known that does not come straight from an attribution file.
func (v *visitor) label(argument ast.Expr) {
	call, isCall := argument.(*ast.CallExpr)
	if !isCall || !v.callsAttributionFile(call) {
		v.breach(argument.Pos(), attributionRule, "pass Known the result of a function in "+attributionFile)
	}
}

// defectResult notes a call, other than the argument of Violation.Known, whose result may depend on a defect.
func (v *visitor) defectResult(call *ast.CallExpr) {
	result := shortType(v.info.TypeOf(call))
	isHarmless := result == "()" || result == "report.Violation"
	if strings.Contains(result, "truth.KnownGap") || v.callsAttributionFile(call) && !isHarmless {
		v.breach(call.Pos(), defectsRule, "uses a defect for more than the label of a violation: pass it straight to Violation.Known")
	}
}

func (v *visitor) callsAttributionFile(call *ast.CallExpr) bool {
	f, isFunction := v.function(call.Fun)
	return isFunction && v.isInAttributionFile(f.Pos())
}

func (v *visitor) isInAttributionFile(at token.Pos) bool {
	return filepath.Base(v.fset.Position(at).Filename) == attributionFile
}

// isMethod reports whether an expression selects one of some methods of a type.
func (v *visitor) isMethod(e ast.Expr, receiver string, names ...string) bool {
	f, isFunction := v.function(e)
	if !isFunction || f.Signature().Recv() == nil {
		return false
	}
	return shortType(f.Signature().Recv().Type()) == receiver && slices.Contains(names, f.Name())
}

func shortType(t types.Type) string { return types.TypeString(t, (*types.Package).Name) }

// withoutReleaseModels removes the breaches of defectsRule in the files of releaseModels.
func withoutReleaseModels(t *testing.T, found []breach) []breach {
	text, err := os.ReadFile(releaseModels)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		file, what, _ := strings.Cut(strings.TrimSpace(line), ": ")
		if what == "" {
			t.Fatalf("%s: want a file, a colon and what it describes, got %q", releaseModels, line)
		}
		before := len(found)
		found = slices.DeleteFunc(found, func(b breach) bool { return b.rule == defectsRule && b.file == file })
		if len(found) == before {
			t.Errorf("%s describes no old release any more: take it from %s", file, releaseModels)
		}
	}
	return found
}

// TestMisplacedDefectsAreFound presents a checker with one function in an ordinary file, and one in its attribution file.
func TestMisplacedDefectsAreFound(t *testing.T) {
	const (
		internal = module + "/checkers/internal/"
		header   = `package planted; import ("` + internal + `report"; "` + internal + `truth"); var p *report.Property; var _ truth.Host; `
		mapping  = `func defect() *truth.KnownGap { return truth.GapIn(nil, 1, truth.NoDenialCodes) }`
	)
	known := mapImporter{}
	for _, p := range load(t, "../..", "./checkers/internal/report", "./checkers/internal/truth") {
		known[p.PkgPath] = p.Types
	}
	for _, c := range []struct{ name, check, attribution, rule string }{
		{"a label", `func f() { p.Fail(report.At(0).Known(defect()), "") }`, mapping, ""},
		{"evidence", `func f() { note() }`, `func note() {}`, ""},
		{"a verdict that depends on a defect", `func f() { if defect() == nil { p.Check() } }`, mapping, defectsRule},
		{"a defect behind a condition", `func f() { if isOld() { p.Check() } }`, `func isOld() bool { return true }`, defectsRule},
		{"a defect by name", `func f(r truth.Release) bool { return r.Has(truth.NoDenialCodes) }`, mapping, defectsRule},
		{"a release in a name", `type text struct{ isMissedByV04 bool }`, mapping, defectsRule},
		{"a label from elsewhere", `func f() { p.Fail(report.At(0).Known(nil), "") }`, mapping, attributionRule},
		{"a verdict among the labels", ``, `func f() { p.Skip("old") }`, attributionRule},
	} {
		fset := token.NewFileSet()
		var files []*ast.File
		sources := map[string]string{"check.go": header + c.check, attributionFile: strings.Replace(header, "var p ", "var _ ", 1) + c.attribution}
		for name, source := range sources {
			f, err := parser.ParseFile(fset, name, source, 0)
			if err != nil {
				t.Fatal(err)
			}
			files = append(files, f)
		}
		info := &types.Info{Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{}, Types: map[ast.Expr]types.TypeAndValue{}}
		pkg, err := (&types.Config{Importer: known}).Check(internal+"planted", fset, files, info)
		if err != nil {
			t.Fatal(err)
		}
		v := &visitor{info: info, pkg: pkg, fset: fset, name: func(file string) string { return file }}
		for _, f := range files {
			v.defects(f)
		}
		var rules []string
		for _, b := range v.found {
			rules = append(rules, b.rule)
		}
		if got := strings.Join(slices.Compact(rules), " "); got != c.rule {
			t.Errorf("%s: found %v, want %q", c.name, v.found, c.rule)
		}
	}
}
