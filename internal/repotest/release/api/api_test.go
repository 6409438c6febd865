package api

import (
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// released is a small module with one of each kind of declaration. Each case edits one of its packages.
var released = map[string]string{
	"shape/shape.go": `package shape
import "time"
type Base struct{ Age time.Duration }
func (Base) Old() bool { return false }
type Truth struct { Base; Hosts []int; hidden int }
func (*Truth) Settle(n int, more ...string) error { return nil }
type Key struct{ N int }
type Input interface{ input() }
func (Tick) input() {}
type Tick int
type Checker interface{ Name() string }
type List[T any] struct{ Items []T }
func (l *List[E]) Add(E) {}
func Max[T ~int | ~float64](a, b T) T { return a }
func New() *Truth { return nil }
const (Share = 0.1; Letter = 'x'; Wait = 2 * time.Second; Limit = 3)
var Commit string
type Report struct{ Total int; Inner int; Spare *Unshown }
func (Report) Text() string { return "" }
func (Report) Debug(Unshown) {}
func Check(Checker) Report { return Report{} }
type Unshown struct{}
func Helper() {}`,
	"user/user.go": `package user
import "example.com/m/shape"
type Run struct{ *shape.Truth }
func Of(shape.List[shape.Key], <-chan map[string][2]shape.Checker) Run { return Run{} }`,
	"guest/guest.go":        "package guest",
	"guest/calls_wasip1.go": "package guest\nfunc Log(string) {}",
	"internal/aid/aid.go":   "package aid\nfunc Help() {}",
	"cmd/tool/the_main.go":  "package main\nfunc Exported() {}\nfunc main() {}",
}

// shownNames is what the manual of that module shows.
const shownNames = `
shape.New shape.Truth.* shape.Truth.Settle shape.Base.Old shape.Key.N  # a comment
shape.Input shape.Tick shape.List.Add shape.Max shape.Share shape.Letter shape.Wait shape.Limit shape.Commit
user.Of user.Run.* user.Run.Settle guest.Log`

// shownExample uses names that shownNames lacks.
const shownExample = `-- demo/demo_test.go --
package demo_test
import "example.com/m/shape"
func Example() {
	report := shape.Check(nil)
	println(report.Total, report.Text())
}
`

func write(t *testing.T, files map[string]string) (dir string) {
	t.Helper()
	dir = t.TempDir()
	files = maps.Clone(files)
	files["go.mod"] = "module example.com/m\ngo 1.26"
	for name, text := range files {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func load(t *testing.T, files map[string]string, sources ...[]byte) *Module {
	t.Helper()
	m, err := Load(write(t, files), sources...)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// edited returns the released module with pairs of old and new text replaced in package shape.
func edited(t *testing.T, pairs ...string) map[string]string {
	t.Helper()
	files := maps.Clone(released)
	for pair := range slices.Chunk(pairs, 2) {
		if !strings.Contains(files["shape/shape.go"], pair[0]) {
			t.Fatalf("package shape has no %q", pair[0])
		}
		files["shape/shape.go"] = strings.Replace(files["shape/shape.go"], pair[0], pair[1], 1)
	}
	return files
}

func TestBreaks(t *testing.T) {
	examples := ParseExamples([]byte(shownExample))
	shown, err := load(t, released, examples.Sources()...).ParseShown(shownNames)
	if err := cmp.Or(err, shown.AddExamples(examples)); err != nil {
		t.Fatal(err)
	}
	snapshot := shown.Snapshot()
	check := func(t *testing.T, files map[string]string, want ...string) {
		t.Helper()
		got, err := load(t, files, snapshot).Breaks(snapshot)
		if err != nil {
			t.Fatal(err)
		}
		if slices.Sort(want); !slices.Equal(got, want) {
			t.Errorf("breaks:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
	}
	const truth = "type Truth struct { Base; Hosts []int; hidden int }\nfunc (*Truth) Settle(n int, more ...string) error { return nil }"
	const base = "type Base struct{ Age time.Duration }\nfunc (Base) Old() bool { return false }"
	moved := func() map[string]string {
		files := edited(t, truth, "type Truth = truth.Index", base, "type Base = truth.Base", `import "time"`, `import ("time"; "example.com/m/internal/truth")`)
		files["internal/truth/truth.go"] = "package truth\nimport \"time\"\n" + base + "\n" + strings.ReplaceAll(truth, "Truth", "Index")
		return files
	}

	t.Run("additions, internal changes and a move that leaves aliases", func(t *testing.T) {
		files := moved()
		files["shape/more.go"] = "package shape\nfunc More() {}\nfunc (Key) String() string { return \"\" }"
		files["fresh/fresh.go"] = "package fresh\ntype T int"
		delete(files, "internal/aid/aid.go")
		delete(files, "cmd/tool/the_main.go")
		check(t, files)
	})
	t.Run("names that nothing shows", func(t *testing.T) {
		check(t, edited(t, "func Helper() {}", "", "; Inner int; Spare *Unshown", "", "func (Report) Debug(Unshown) {}", "", "type Unshown struct{}", ""))
	})
	t.Run("names that only an example shows, and the types that they need", func(t *testing.T) {
		files := edited(t, "Total int", "Total uint", "Text()", "String()", "type Checker interface{ Name() string }", "type Checker interface{}")
		check(t, files, "shape.Report.Total: changed from int to uint", "shape.Report.Text: removed", "shape.Checker.Name: removed")
	})
	t.Run("a moved type loses a field and a method", func(t *testing.T) {
		files := moved()
		files["internal/truth/truth.go"] = strings.NewReplacer("Hosts", "hosts", "Settle", "settle").Replace(files["internal/truth/truth.go"])
		check(t, files, "shape.Truth.Hosts: removed", "(*shape.Truth).Settle: removed", "user.Run.Hosts: removed", "user.Run.Settle: removed")
	})
	t.Run("incompatible edits", func(t *testing.T) {
		files := edited(t, "func New()", "func newTruth()", "Limit = 3", "Limit = 4", "Share = 0.1", "Share = 0.2", "var Commit string", "var Commit []byte",
			"Name() string", "Name() string; Wants() int", "N int", "N int; seen []int", "func (Tick) input() {}", "", "Add(E)", "Add(E, int)")
		delete(files, "guest/calls_wasip1.go")
		check(t, files, "shape.New: removed", "guest.Log: removed", "shape.Limit: value changed from 3 to 4", "shape.Share: value changed from 0.1 to 0.2",
			"shape.Commit: changed from string to []byte", "shape.Checker.Wants: added", "shape.Key: old is comparable, new is not",
			"shape.Tick: no longer implements shape.Input", "(*shape.List[T0]).Add: changed from func(T0) to func(T0, int)")
	})
}

func TestShownNames(t *testing.T) {
	m := load(t, released)
	_, err := m.ParseShown("shape.Gone shape.Truth.hidden internal/aid.Help shape.New")
	want := `shape.Gone: shape exports no "Gone"
shape.Truth.hidden: Truth has no exported field or method "hidden"
internal/aid.Help: internal/aid is not the folder of an importable package`
	if err == nil || err.Error() != want {
		t.Errorf("want the errors:\n%s\ngot:\n%v", want, err)
	}
	shown, err := m.ParseShown(shownNames)
	if err != nil {
		t.Fatal(err)
	}
	lacking := shown.Lacks("Call `shape.New` or `shape.Helper`, and read shape.Key.N or shape.List.Items. Avoid time.Now and shape.Gone.")
	if want := []string{"shape.Helper", "shape.List.Items"}; !slices.Equal(lacking, want) {
		t.Errorf("want %q, got %q", want, lacking)
	}
}

func TestExamplesThatDoNotCompile(t *testing.T) {
	const agent = "-- agent/main.go --\npackage main\nimport \"example.com/m/guest\"\nfunc main() {}\n//go:wasmexport run\nfunc run() { guest.Log(1) }\n"
	const intruder = "-- tool/tool.go --\npackage tool\nimport _ \"example.com/m/internal/aid\"\n"
	dir := write(t, edited(t, "Text()", "String()"))
	for archive, want := range map[string]string{shownExample: "report.Text undefined", agent: "in argument to guest.Log", intruder: "use of internal package"} {
		err := ParseExamples([]byte(archive)).Compile(dir, t.TempDir())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want an error that says %q, got %v", want, err)
		}
	}
}
