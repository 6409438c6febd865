package owners

import (
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"golang.org/x/tools/cover"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/internal/source/gobuild"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

var (
	update   = flag.Bool("update", false, "rewrite "+shortfallsFile)
	profiles = flag.String("profiles", "", "keep each owner's coverage profile in this folder, which must be an absolute path, and reuse those that it has")
)

const (
	leastPercent            = 80
	themeRuns, scenarioRuns = "100", "1"

	// A change of the node's timing acts like another seed, so a known shortfall may lose this many points, or one statement.
	slackPercent = 5

	unreachableFile = "testdata/unreachable.txt"
	shortfallsFile  = "testdata/shortfalls.txt"

	shortfallsHeader = "# Known shortfalls: files that a simulated run could cover, but whose owners reach only this percentage of their statements.\n" +
		"# Generated: go test ./scenarios/internal/owners -run OwnersReach -timeout 1h -update\n"
)

// TestOwnersReachTheirFiles makes a fixed number of runs of each owner, in a build that measures coverage.
func TestOwnersReachTheirFiles(t *testing.T) {
	slow.Skip(t)
	byOwner, unreachable, known := measure(t), readUnreachable(t), readShortfalls(t)
	shortfalls := shortfallsHeader
	for _, file := range nodeFiles(t) {
		var all []*cover.Profile
		for _, o := range Of(file) {
			if p := byOwner[o][file]; p != nil {
				all = append(all, p)
			}
		}
		r := reachOf(functionsOf(t, file), all, unreachable[file])
		for _, name := range r.wronglyListed {
			t.Errorf("%s: %s runs, so take it from %s", file, name, unreachableFile)
		}
		if r.percent() < leastPercent {
			shortfalls += fmt.Sprintf("%s %d\n", file, r.percent())
		}
		if want, ok := r.suffices(known[file]); !ok && !*update {
			t.Errorf("%s: its owners %v reach %d %% of its statements, want %d %%. They miss some of %s. Add an owner in table.go, or a pattern to a "+
				"theme. What no simulated run can reach belongs in %s", file, Of(file), r.percent(), want, strings.Join(r.missed, " "), unreachableFile)
		}
	}
	if *update {
		err := os.WriteFile(shortfallsFile, []byte(shortfalls), 0o644)
		if err != nil {
			t.Fatal(err)
		}
	}
}

// measure returns the profiles of each owner's runs, by file. A run that does not pass is for a search to find, and is only logged.
func measure(t *testing.T) map[Owner]map[string]*cover.Profile {
	const program = "./scenarios/internal/owners/testdata/reach" // it writes the counters at its exit, so it is instrumented too
	temp, folder := t.TempDir(), *profiles
	if folder == "" {
		folder = temp
	}
	run := func(counters, name string, args ...string) error {
		cmd := exec.CommandContext(t.Context(), name, args...)
		cmd.Dir, cmd.Env = root, append(gobuild.Env(), "GOCOVERDIR="+counters)
		out, err := cmd.CombinedOutput()
		if len(out) > 0 {
			t.Logf("%s: %s", args, out)
		}
		return err
	}
	binary := filepath.Join(temp, "reach.exe")
	build := sync.OnceValue(func() error {
		return run("", "go", "build", "-tags", "nogpu", "-cover", "-covermode=set", "-coverpkg=./node/...,"+program, "-ldflags", "-s -w", "-o", binary, program)
	})
	profileOf := func(o Owner) string { return filepath.Join(folder, strings.ReplaceAll(o.String(), " ", "-")+".txt") }
	t.Run("runs", func(t *testing.T) {
		for _, o := range allOwners() {
			if _, err := os.Stat(profileOf(o)); err == nil {
				continue
			}
			counters, args := t.TempDir(), []string{"theme", o.Name, themeRuns}
			if o.IsScenario {
				args = []string{"scenario", o.Name, scenarioRuns}
			}
			t.Run(o.String(), func(t *testing.T) {
				t.Parallel()
				err := build()
				if err == nil {
					err = run(counters, binary, args...)
				}
				if err == nil {
					err = run("", "go", "tool", "covdata", "textfmt", "-i", counters, "-o", profileOf(o))
				}
				if err != nil {
					t.Error(err)
				}
			})
		}
	})
	byOwner := map[Owner]map[string]*cover.Profile{}
	for _, o := range allOwners() {
		list, err := cover.ParseProfiles(profileOf(o))
		if err != nil {
			t.Fatal(err)
		}
		byOwner[o] = map[string]*cover.Profile{}
		for _, p := range list {
			if file := strings.TrimPrefix(p.FileName, change.Module+"/"); slices.Contains(Of(file), o) {
				byOwner[o][file] = p
			}
		}
	}
	return byOwner
}

// function is a function or method, with its lines.
type function struct {
	name        string // a method's is TYPE.NAME
	first, last int
	statements  int // at the top of its body
}

func functionsOf(t *testing.T, file string) (list []function) {
	positions := token.NewFileSet()
	tree, err := parser.ParseFile(positions, filepath.Join(root, file), nil, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range tree.Decls {
		f, ok := d.(*ast.FuncDecl)
		if !ok || f.Body == nil {
			continue
		}
		name := f.Name.Name
		if f.Recv != nil {
			receiver, _, _ := strings.Cut(strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*"), "[")
			name = receiver + "." + name
		}
		list = append(list, function{name, positions.Position(f.Pos()).Line, positions.Position(f.End()).Line, len(f.Body.List)})
	}
	return list
}

// reach is what some runs have reached of a file.
type reach struct {
	reached, statements int
	missed              []string // the functions that have a statement which has not run
	wronglyListed       []string // those that have run although they are said to be unreachable
}

// reachOf adds up some profiles of a file, apart from its unreachable functions. There are none if the simulator is built without the file.
func reachOf(functions []function, all []*cover.Profile, unreachable []string) (r reach) {
	add := func(name string, statements int, ran bool) {
		isListed := slices.Contains(unreachable, name) || slices.Contains(unreachable, "*")
		switch {
		case isListed && ran:
			r.wronglyListed = slices.Compact(append(r.wronglyListed, name))
		case isListed:
		case ran:
			r.reached += statements
			r.statements += statements
		default:
			r.missed = slices.Compact(append(r.missed, name))
			r.statements += statements
		}
	}
	if len(all) == 0 {
		for _, f := range functions {
			add(f.name, f.statements, false)
		}
		return r
	}
	for i, block := range all[0].Blocks {
		name := "a variable"
		if at := slices.IndexFunc(functions, func(f function) bool { return f.first <= block.StartLine && block.StartLine <= f.last }); at >= 0 {
			name = functions[at].name
		}
		add(name, block.NumStmt, slices.ContainsFunc(all, func(p *cover.Profile) bool { return p.Blocks[i].Count > 0 }))
	}
	return r
}

func (r reach) percent() int {
	if r.statements == 0 {
		return 100
	}
	return 100 * r.reached / r.statements
}

// suffices reports whether a file has the percentage that it needs. shortfall is nil unless it has a known one.
func (r reach) suffices(shortfall *int) (want int, ok bool) {
	if shortfall == nil {
		return leastPercent, r.percent() >= leastPercent
	}
	slack := max(slackPercent, 1+100/max(r.statements, 1))
	return *shortfall, r.percent() >= *shortfall-slack
}

// entries returns the lines of a list, apart from its comments.
func entries(t *testing.T, list string) []string {
	text, err := os.ReadFile(list)
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(strings.Split(string(text), "\n"), func(line string) bool { return line == "" || line[0] == '#' })
}

// readUnreachable returns the names of the unreachable functions by file, with * for all.
func readUnreachable(t *testing.T) map[string][]string {
	byFile := map[string][]string{}
	for _, line := range entries(t, unreachableFile) {
		what, reason, _ := strings.Cut(line, ": ")
		fields := strings.Fields(what)
		if len(fields) < 2 || reason == "" {
			t.Fatalf("%s: want FILE FUNCTION…: REASON, got %q", unreachableFile, line)
		}
		byFile[fields[0]] = append(byFile[fields[0]], fields[1:]...)
	}
	return byFile
}

func readShortfalls(t *testing.T) map[string]*int {
	byFile := map[string]*int{}
	for _, line := range entries(t, shortfallsFile) {
		file, percent := "", 0
		if _, err := fmt.Sscan(line, &file, &percent); err != nil {
			t.Fatalf("%s: want FILE PERCENT, got %q", shortfallsFile, line)
		}
		byFile[file] = &percent
	}
	return byFile
}

func TestListsNameWhatExists(t *testing.T) {
	files := nodeFiles(t)
	for file := range readShortfalls(t) {
		if !slices.Contains(files, file) {
			t.Errorf("%s is no file of the node: take it from %s", file, shortfallsFile)
		}
	}
	for file, names := range readUnreachable(t) {
		functions := functionsOf(t, file)
		for _, name := range names {
			if name != "*" && !slices.ContainsFunc(functions, func(f function) bool { return f.name == name }) {
				t.Errorf("%s has no function %s: take it from %s", file, name, unreachableFile)
			}
		}
	}
}

func TestLowReachIsSeenFailing(t *testing.T) {
	functions := []function{{"a", 1, 1, 1}, {"b", 2, 2, 1}, {"c", 3, 3, 1}}
	profile := func(ran int) *cover.Profile {
		p := &cover.Profile{Blocks: []cover.ProfileBlock{{StartLine: 1, NumStmt: 50}, {StartLine: 2, NumStmt: 29}, {StartLine: 3, NumStmt: 21}}}
		p.Blocks[ran].Count = 1
		return p
	}
	both := []*cover.Profile{profile(0), profile(1)}
	for _, c := range []struct {
		name        string
		profiles    []*cover.Profile
		unreachable []string
		shortfall   *int
		ok          bool
	}{
		{"79 %", both, nil, nil, false},
		{"the rest is unreachable", both, []string{"c"}, nil, true},
		{"a known shortfall", both, nil, new(79), true},
		{"a shortfall that has grown", both[:1], nil, new(79), false},
		{"a file that is not built", nil, nil, nil, false},
		{"such a file that is listed", nil, []string{"*"}, nil, true},
	} {
		if _, ok := reachOf(functions, c.profiles, c.unreachable).suffices(c.shortfall); ok != c.ok {
			t.Errorf("%s: want %v, got %v", c.name, c.ok, ok)
		}
	}
	if got := reachOf(functions, both, []string{"b"}).wronglyListed; !slices.Equal(got, []string{"b"}) {
		t.Errorf("the wrongly listed functions are %v", got)
	}
}
