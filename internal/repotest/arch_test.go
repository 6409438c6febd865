package repotest

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
)

const (
	module = "github.com/lifegraph-os/lgos-sim"
	spec   = "node/crdt/spec"
)

// row says what a package and those below it may import of ours. Below covers a folder and everything in it.
type row struct {
	path, why string
	may       []string // folders; a folder covers what is below it, "=x" is x alone
}

// layers of a node, each of which may import those before it.
var layers = []string{"crdt", "journal", "graph", "rights", "overlay", "gossip", "replica", "kernel", "compute", "agent", "ingest", "app"}

// checkerLayers are the packages of checkers/internal that all checkers share. Each may import those before it.
var checkerLayers = []string{"feature", "traits", "container", "decode", "truth", "report", "model", "keepers", "holdings", "views", "apps", "prose"}

// checkerRows are the rows for checkers/internal. A package there without a row of its own is a checker family.
func checkerRows() (rows []row) {
	const dir = "checkers/internal"
	may := []string{"=sim", "node/step", spec, "=gpu", "internal/run/replycbor", "internal/run/clientlog", "internal/measure/delays", "internal/run/kerneloutput", "internal/source/released", "internal/fold", "internal/run/sigcache"}
	for _, l := range checkerLayers {
		rows = append(rows, row{dir + "/" + l, "a shared package knows only those before it, and never the code under test", slices.Clone(may)})
		may = append(may, dir+"/"+l)
	}
	return append(rows,
		row{dir, "a checker family uses the shared packages, never another family or the code under test", may},
		row{dir + "/apps", "an application uses the shared packages, never another application or the code under test",
			append(slices.Clone(may[:len(may)-1]), "="+dir+"/apps")},
		row{dir + "/apps/all", "it lists the applications", may},
		row{dir + "/suite", "it lists the checkers", append(slices.Clone(may), dir)},
		row{dir + "/optest", "the model's own tests import it", []string{dir + "/decode"}},
		row{dir + "/checktest", "every family's own tests import it", append(slices.Clone(may), dir+"/optest")},
	)
}

// table is the import table of the design. The longest path that covers a package is its row.
func table() []row {
	rows := []row{
		{"node/step", "it is the vocabulary that all share", nil},
		{"netsim", "it has no clock, no queue and no world", []string{"=netsim"}},
		{"gpu", "References must not depend on what they judge", []string{"=gpu"}},
		{"results", "a record is read without the simulator that made it", []string{"internal/input/bounded", "internal/input/jsonerr", "internal/output/charts"}},
		{"internal/output/charts", "every page uses it, so it knows only numbers", []string{"internal/output/charts"}},
		{"gpu/device", "it carries out what gpu defines, and its tests do so in Chromium too", []string{"gpu", "internal/run/submission", "internal/measure/browsergpu"}},
		{"internal/measure/browsergpu", "it runs programs, and knows no device", []string{"=gpu", "internal/run/submission"}},
		{"internal/run/submission", "the worker process and tabs share it, so it knows only programs", []string{"=gpu"}},
		{"node/wire", "it is below every layer", []string{"node/step"}},
		{"node/op", "it is below every layer", []string{"node/step", "node/internal/kinds"}},
		{"node/launcher", "it wraps a node of any release, and knows only its handshake and the format of its disk", []string{"node/step", "node/wire", "=node/journal", "node/launcher"}},
		{"node/browser", "it drives a node that internal/live configures and records, and decrypts a closed space's news", []string{"node/step", "node/op", "node/rights/secrets", "node/browser", "internal/live/setup", "internal/live/recording"}},
		{"node/internal/timing", "it is below every layer", nil},
		{"node/internal/flow", "it is below every layer", []string{"node/step", "node/internal/timing", "node/internal/wait"}},
		{"node/internal/wait", "it is below every layer", []string{"node/step"}},
		{"node/internal/limits", "it is below every layer", []string{"node/internal/timing"}},
		{"node/internal/codec", "it knows only ids and the heads of CBOR", []string{"node/op", "=node/crdt"}},
		{"node/internal/feature", "it is below every layer", []string{"node/op"}},
		{"node/internal/kinds", "it is below node/op", nil},
		{"node/internal/module", "it is below every application", []string{"node/step", "node/op", "node/journal", "node/graph", "node/rights", "node/internal/lens", "node/internal/codec", "node/internal/feature"}},
		{"node/internal/apps", "an application reads and writes the graph through the kit, and never uses another application",
			[]string{"node/step", "node/op", "node/wire", "node/crdt", "node/journal", "node/graph", "node/rights", "node/agent", "node/ingest",
				"node/internal/module", "node/internal/codec", "node/internal/timing", "node/internal/limits", "node/internal/apps/kit", "node/internal/mention", "node/internal/apps/document",
				"node/internal/content", "node/internal/analysis", "node/internal/finality", "node/internal/kinds", "node/internal/feature"}},
		{"node/internal/analysis", "it is below every application", []string{"node/step", "node/op", "node/graph", "node/internal/codec"}},
		{"node/internal/apps/chat", "it is an application whose older half is node/app/chat, and never uses another application",
			[]string{"node/step", "node/op", "node/journal", "node/graph", "node/app/chat", "node/internal/module", "node/internal/lens",
				"node/internal/apps/kit", "node/internal/api/graphapi", "node/internal/mention", "node/internal/content", "node/internal/limits", "node/wire", "node/internal/feature"}},
		{"node/internal/content", "it is below every application", []string{"node/step", "node/op", "node/journal", "node/graph", "node/rights",
			"node/replica", "node/internal/module", "node/internal/codec", "node/internal/timing", "node/internal/limits", "node/internal/feature", "node/internal/flow", "node/internal/wait"}},
		{"node/internal/finality", "it indexes a log, and is below every layer that reads one", []string{"node/op", "node/journal"}},
		{"node/internal/stamps", "it orders a log for its graph, and knows no rights", []string{"node/op", "node/journal", "node/graph", "node/step", "node/internal/finality", "node/internal/feature"}},
		{"node/internal/mention", "it is below Chat and Hub", []string{"node/op", "node/graph", "node/internal/codec"}},
		{"node/internal/lens", "it is below the graph", []string{"node/op", "node/crdt", "node/journal", "node/internal/lens"}},
		{spec, "a spec is written apart from what it judges", []string{spec}},
		{"sim", "the world knows no LGOS", []string{"node/step", "netsim"}},
		{"sim/fault", "a fault does things to the world alone", []string{"=sim", "node/step", "netsim", "internal/run/needs", "internal/input/explicit"}},
		{"internal/jobs/runner", "it knows the contracts of jobs alone", []string{"=sim", "node/step", "internal/jobs/runner", "node/agent", "node/ingest", "gpu", "gpu/device", "internal/run/submission", "internal/run/jobinput", "internal/jobs", "=internal/models", "internal/models/modelstore", "internal/models/wav"}},
		{"sim/byzantine", "a liar is a node gone wrong", []string{"=sim", "sim/byzantine", "node", "internal/run/needs", "internal/input/explicit"}},
		{"sim/bench", "its peers stand beside the engine, not on it", []string{"=sim", "node/step", "netsim", "sim/bench"}},
		{"checkers", "a checker never uses the code that it judges", []string{"checkers", "=sim", "node/step", spec, "=gpu"}},
		{"scenarios", "everything but the command", []string{"checkers", "gpu", "netsim", "node", spec, "results", "scenarios", "sim", "internal"}},
		{"internal", "it supports the tools and the project's own tests", []string{"checkers", "gpu", "netsim", "node", spec, "results", "scenarios", "sim", "internal"}},
		{"internal/live", "real nodes run without the scenarios and the checkers",
			[]string{"internal/live", "internal/input/bounded", "internal/run/diskimage", "internal/models/modelstore", "internal/run/replycbor", "internal/run/jobinput", "node", "=sim"}},
		{"internal/run/jobinput", "internal/live uses it, so it knows only the contracts of jobs", []string{"=gpu", "=node/agent", "node/step"}},
		{"internal/run/clientlog", "clients write it and a checker reads it", []string{"=sim"}},
		{"internal/measure/delays", "checkers write it and assertions read it", []string{"=sim"}},
		{"internal/run/kerneloutput", "checkers and assertions read outputs through it", nil},
		{"internal/external", "it wraps any program, and knows no LGOS", []string{"=sim", "node/step", "internal/text/shell"}},
		{"internal/input/explicit", "it is below every kind of workload, fault and strategy", nil},
		{"internal/run/needs", "it is below every kind of workload, fault and strategy", nil},
		{"internal/run/replycbor", "internal/live uses it, so it knows only the limits of a reply", []string{"node/step"}},
		{"internal/run/diskimage", "internal/live uses it, so it knows only the simulator's disks", []string{"=sim", "node/step"}},
		{"internal/wasmnode", "it wraps a node of any revision, and knows no harness", []string{"internal/wasmnode", "internal/input/bounded", "internal/source/gitrepo", "node"}},
		{"internal/jobs", "real tabs run it, so it knows the contract of agents and no simulator", []string{"internal/jobs", "=node/agent"}},
		{"internal/jobs/parsers", "real tabs run them, so they know the contract of ingestion and no simulator", []string{"internal/jobs", "node/agent", "node/ingest"}},
		{"internal/jobs/agents", "real tabs run them, so they know the contract of agents and no simulator", []string{"internal/jobs/agents", "node/agent", "internal/fold"}},
		{"internal/models/modelstore", "it knows files and hashes alone", []string{"internal/models/modelstore"}},
		{"internal/models/modelstore/fetch", "it runs before the command is built", []string{"internal/models/modelstore", "internal/text/meter"}},
		{"internal/models", "it runs jobs and knows no simulator", []string{"gpu", "internal/models/modelstore", "internal/input/textfile", "internal/models/wav"}},
		{"internal/models/engine", "it runs models for commands, and knows no simulator", []string{"gpu", "=internal/models", "internal/models/modelstore"}},
		{"internal/input/bounded", "whatever reads a user's file uses it", nil},
		{"internal/input/jsonerr", "it knows only encoding/json", nil},
		{anyTestMay, "the tests of every layer use it", nil},
		{"internal/models/wav", "it knows a file format alone", nil},
		{"internal/run/sigcache", "nodes and checkers share it, so it knows neither", nil},
		{"internal/fold", "the node, the agents and the checkers compare texts by it", nil},
		{"cmd/lgos-sim", "the command is thin", []string{"scenarios", "=sim", "results", "gpu", "internal"}},
		{"node", "it wires its layers and knows no harness", []string{"node"}},
	}
	for i, l := range layers {
		r := row{"node/" + l, "a layer knows only those before it; it declares an interface for a later one", []string{"node/step", "node/wire", "node/op", "node/internal/timing", "node/internal/limits", "node/internal/feature", "node/internal/flow", "node/internal/wait", "node/" + l}}
		for _, earlier := range layers[:i] {
			r.may = append(r.may, "node/"+earlier)
		}
		if i > slices.Index(layers, "journal") {
			r.may = append(r.may, "=node/internal/finality")
		}
		if l == "graph" || l == "app" {
			r.may = append(r.may, "node/internal/lens", "internal/fold")
		}
		if l == "compute" || l == "app" {
			r.may = append(r.may, "node/internal/codec")
		}
		if l == "app" {
			r.may = append(r.may, "node/internal/module", "node/internal/mention")
			modules := append([]string{"node/internal"}, r.may...)
			rows = append(rows, row{"node/internal", "a module uses the layers, and sees the node only through interfaces", modules})
		}
		rows = append(rows, r)
	}
	return append(rows, checkerRows()...)
}

// anyTestMay is the package that every test may import. It finds the third-party data sets, and imports nothing of ours.
const anyTestMay = "internal/input/datasets"

// testsMay lists what tests may import beyond their package's row.
var testsMay = []row{
	{"internal/run/sigcache", "it is tested with the same edge cases as the browser's verifier", []string{"internal/testkit/ed25519test"}},
	{"node/crdt", "one conformance test holds every type to its spec", []string{spec, "internal/testkit/proptest"}},
	{"gpu/device", "the test in Chromium is too slow for every commit", []string{"internal/testkit/slow"}},
	{"internal/models", "some tests are too slow for every commit", []string{"internal/testkit/slow"}},
	{"internal/jobs/runner", "some tests are too slow for every commit, one serves models to a tab, and one compares a limit with the node's", []string{"internal/testkit/slow", "internal/live/jobs", "=node/compute"}},
	{"internal/jobs/agents/meaning", "its classifier is trained and measured with the real models", []string{"gpu", "internal/models", "internal/testkit/slow"}},
	{"internal/jobs/parsers", "some tests are too slow for every commit", []string{"internal/testkit/slow"}},
	{"internal/live", "tests compare real nodes with simulated ones", []string{"internal", "netsim", "results", "scenarios", "sim"}},
	{"node", "its tests read views that are deeper than the CBOR library's default, one imports a book, some play transcripts, and its property tests choose their number of cases", []string{"internal/run/replycbor", "internal/testkit/slow", "internal/testkit/proptest", "internal/testkit/transcript"}},
	{"node/graph", "its state is held to the specs' fold", []string{spec, "internal/testkit/proptest"}},
	{"sim", "the codecs of node/step are tested with the same values, and the engine with transcripts", []string{"internal/testkit/steptest", "internal/testkit/transcript"}},
	{"internal/wasmnode", "the codecs of node/step are tested with the same values", []string{"internal/testkit/steptest"}},
	{"node/browser", "likewise, and signatures with the same edge cases as in Chromium", []string{"internal/testkit/steptest", "internal/testkit/ed25519test"}},
	{"node/internal/lens", "the laws are tested through a graph", []string{"node/graph", "internal/testkit/proptest"}},
	{"sim/byzantine", "a falsified output is checked against its compute kernel", []string{"=gpu"}},
	{"checkers/internal", "tests run the checkers on the shared fixture", []string{"=checkers", "checkers/internal/checktest", "checkers/internal/optest"}},
	{"checkers/internal/truth", "a test asks what each kind of fault leaves working", []string{"sim/fault"}},
	{"checkers/internal/apps/all", "a test compares the checkers' tables with the node's", []string{"=node", "=node/agent", "node/op", "node/testdata/nodetest", "node/testdata/poll",
		"node/kernel", "node/wire"}},
	{"checkers/internal/model", "tests also compare its decoder and its derivation of rights with the node's",
		[]string{"checkers/internal/optest", "checkers/internal/apps/all", "node/op", "node/journal", "node/rights"}},
}

// pure are the folders whose code must be a function of its inputs; bans hold there, in files that are not tests.
var pure = []string{"node", "sim", "netsim", "checkers"}

// exception excuses a folder or a file from one rule.
type exception struct{ path, rule, why string }

func exceptions() []exception {
	return []exception{
		{"sim/bench", "*", "it measures"},
		{"sim/worker_pool.go", "*", "the workers of the parallel engine: no result depends on which worker runs which task"},
		{"sim/checker_pipeline.go", "*", "the checkers see the same events in the same order, and no event depends on them"},
		{"sim/watchdog.go", "*", "it times calls that may never return, and touches no run in which they do"},
		{"sim/watchdog_other.go", "*", "the clock of the watchdog"},
		{"node/browser", "*", "it is the environment of a node in a tab"},
		{"node/wire", versionsRule, "it is a codec"},
		{"node/op", versionsRule, "it is a codec, and below the table of features"},
		{"sim", versionsRule, "it can import neither table of features"},
		{"node/op/store.go", "sync", "one table serves the workers of several worlds"},
		{"node/op/votes.go", "sync", "it is a part of that table"},
		{"node/internal/codec/view_encoder.go", "maps", "it sorts the keys in a buffer of its own, which spares an allocation for each map"},
	}
}

// bannedFunctions maps a rule to package-level functions, by their package's path.
var bannedFunctions = []struct {
	rule, pkg string
	names     []string // none is all
	but       []string
	why       string
}{
	{"clock", "time", []string{"Now", "Since", "Until"}, nil, "time comes in with every input"},
	{"sleep", "time", []string{"Sleep", "After", "AfterFunc", "Tick", "NewTimer", "NewTicker"}, nil, "waiting is a timer of the vocabulary"},
	{"rand", "math/rand", nil, []string{"New", "NewSource", "NewZipf"}, "every draw comes from a named stream of the seed"},
	{"rand", "math/rand/v2", nil, []string{"New", "NewPCG", "NewChaCha8", "NewZipf"}, "every draw comes from a named stream of the seed"},
	{"math", "math", []string{"Exp", "Exp2", "Expm1", "Log", "Log2", "Log10", "Log1p", "Pow", "Sin", "Cos", "Tan", "Sincos", "Asin", "Acos", "Atan", "Atan2", "Sinh", "Cosh", "Tanh",
		"Asinh", "Acosh", "Atanh", "Cbrt", "Gamma", "Lgamma", "Erf", "Erfc", "Erfinv", "FMA", "Hypot", "J0", "Y0"}, nil, "it differs between architectures; netsim has pure-Go ones"},
	{"generatekey", "*", []string{"GenerateKey"}, nil, "the standard library's ignores its reader; keys come from seeds"},
}

var bannedImports = []struct{ rule, path, why string }{
	{"cryptorand", "crypto/rand", "a process's only randomness is Boot.Entropy"},
	{"sync", "sync", "a world has no goroutines"},
	{"sync", "sync/atomic", "a world has no goroutines"},
}

var bannedMethods = []struct {
	rule, pkg, name, why string
}{
	{"math", "math/rand", "NormFloat64", "it uses assembly Log and Exp"}, {"math", "math/rand", "ExpFloat64", "it uses assembly Log and Exp"},
	{"math", "math/rand/v2", "NormFloat64", "it uses assembly Log and Exp"}, {"math", "math/rand/v2", "ExpFloat64", "it uses assembly Log and Exp"},
}

// constants are the package variables that are tables in all but name, with why they are no functions. That nobody assigns
// them is checked.
func constants() map[string]string {
	return map[string]string{
		"node/step.noteNames":                  "names of constants, indexed by them",
		"node.router":                          "all nodes share it; it is immutable",
		"node/internal/kinds.table":            "it is read for every operation that a node applies",
		"node/internal/kinds.types":            "likewise",
		"node/internal/kinds.registers":        "likewise",
		"checkers/internal/traits.types":       "likewise",
		"node/internal/feature.table":          "likewise",
		"checkers/internal/feature.table":      "likewise",
		"node/internal/codec.decoders":         "modes are immutable, and built once",
		"node/internal/codec.encoder":          "likewise",
		"node/internal/codec.viewEncoder":      "likewise",
		"checkers/internal/apps.replyDecoder":  "likewise",
		"checkers/internal/apps.viewEncoder":   "likewise",
		"checkers/internal/decode.encoder":     "likewise",
		"checkers/internal/model.diagnoser":    "likewise",
		"checkers/internal/model.elementInHex": "likewise",
		"checkers/internal/model.longHex":      "likewise",
		"checkers/internal/model.escapedRune":  "likewise",
		"node/crdt/spec.mode":                  "likewise",
		"planted.listed":                       "what the planted sources use",
	}
}

// breach is one rule broken at one place.
type breach struct{ file, rule, text string }

func (b breach) String() string { return b.file + ": " + b.rule + ": " + b.text }

func TestArchitecture(t *testing.T) {
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	var found []breach
	found = append(found, checkImports(t, root)...)
	for _, p := range load(t, root, "./netsim/...", "./node/...", "./sim/...", "./checkers/...") {
		folder := strings.TrimPrefix(p.PkgPath, module+"/")
		if !slices.ContainsFunc(pure, func(top string) bool { return covers(top, folder) }) {
			continue
		}
		found = append(found, inspect(p.Fset, p.Syntax, p.Types, p.TypesInfo, func(file string) string { return folder + "/" + filepath.Base(file) })...)
	}
	found = withoutAllowed(t, found, versionsRule, olderComparisons)
	found = withoutAllowed(t, found, queriesRule, rawFactUses)
	found = withoutReleaseModels(t, found)
	used := map[exception]bool{}
	for _, b := range found {
		i := slices.IndexFunc(exceptions(), func(e exception) bool { return (e.rule == "*" || e.rule == b.rule) && covers(e.path, b.file) })
		if i >= 0 {
			used[exceptions()[i]] = true
			continue
		}
		t.Error(b)
	}
	for _, e := range exceptions() {
		if _, err := os.Stat(filepath.Join(root, e.path)); err == nil && e.rule != "*" && !used[e] {
			t.Errorf("%s needs no exception from %q any more: take it from the list", e.path, e.rule)
		}
	}
}

// load parses and type-checks packages, without their tests. The types of their dependencies come from export data.
func load(t *testing.T, dir string, patterns ...string) []*packages.Package {
	t.Helper()
	pkgs, err := packages.Load(&packages.Config{Dir: dir, Mode: packages.NeedName | packages.NeedFiles | packages.NeedSyntax | packages.NeedTypes | packages.NeedTypesInfo | packages.NeedImports | packages.NeedExportFile}, patterns...)
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range pkgs {
		for _, e := range p.Errors {
			t.Error(e)
		}
	}
	return pkgs
}

// checkImports holds every file of the tree, whatever its build tags, to the table.
func checkImports(t *testing.T, root string) (found []breach) {
	files := 0
	err := filepath.WalkDir(root, func(file string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (d.Name() == "testdata" || d.Name() == "third_party" || d.Name() == "node_modules" || strings.HasPrefix(d.Name(), ".") && file != root) {
			return filepath.SkipDir
		}
		if d.IsDir() || !strings.HasSuffix(file, ".go") {
			return nil
		}
		rel, err := filepath.Rel(root, file)
		if err != nil {
			return err
		}
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		files++
		found = append(found, importsOf(filepath.ToSlash(rel), text)...)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if files < 30 {
		t.Fatalf("only %d files were looked at", files)
	}
	return found
}

// importsOf holds one file to the table.
func importsOf(file string, text []byte) (found []breach) {
	parsed, err := parser.ParseFile(token.NewFileSet(), file, text, parser.ImportsOnly)
	if err != nil {
		return []breach{{file, "parse", err.Error()}}
	}
	folder, test := path.Dir(file), strings.HasSuffix(file, "_test.go")
	for _, i := range parsed.Imports {
		name, err := strconv.Unquote(i.Path.Value)
		if err != nil {
			return []breach{{file, "parse", err.Error()}}
		}
		target, ours := strings.CutPrefix(name, module+"/")
		if !ours || target == folder && test {
			continue
		}
		r, ok := rowOf(table(), folder)
		if !ok {
			found = append(found, breach{file, "imports", folder + " has no row in the table of the design: give it one"})
			continue
		}
		if !test {
			found = append(found, groupBreaches(file, folder, target)...)
		}
		allowed := r.may
		if test {
			allowed = append(slices.Clone(allowed), anyTestMay)
		}
		if extra, ok := rowOf(testsMay, folder); ok && test {
			allowed = append(slices.Clone(allowed), extra.may...)
		}
		if !slices.ContainsFunc(allowed, func(may string) bool { return allows(may, target) }) {
			found = append(found, breach{file, "imports", fmt.Sprintf("%s may not import %s: %s", folder, target, r.why)})
		}
	}
	return found
}

func rowOf(rows []row, folder string) (best row, ok bool) {
	for _, r := range rows {
		if covers(r.path, folder) && len(r.path) >= len(best.path) {
			best, ok = r, true
		}
	}
	return best, ok
}

// allows tells whether a word of the table admits a target. The specs are admitted by name alone.
func allows(may, target string) bool {
	if alone, exact := strings.CutPrefix(may, "="); exact {
		return alone == target
	}
	return covers(may, target) && (covers(spec, may) || !covers(spec, target))
}

// covers tells whether a folder is top or below it.
func covers(top, folder string) bool { return folder == top || strings.HasPrefix(folder, top+"/") }

// inspect looks for what a pure package must not do.
func inspect(fset *token.FileSet, files []*ast.File, pkg *types.Package, info *types.Info, name func(string) string) (found []breach) {
	v := &visitor{info: info, pkg: pkg, fset: fset, name: name, sorted: map[ast.Node]bool{}}
	for _, f := range files {
		v.imports(f)
		v.defects(f)
		ast.Inspect(f, v.visit)
	}
	v.variables(files)
	return v.found
}
