package api

import (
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
var Commit string`,
	"user/user.go": `package user
import "example.com/m/shape"
type Run struct{ *shape.Truth }
func Of(shape.List[shape.Key], <-chan map[string][2]shape.Checker) Run { return Run{} }`,
	"empty/empty.go":       "package empty",
	"internal/aid/aid.go":  "package aid\nfunc Help() {}",
	"cmd/tool/the_main.go": "package main\nfunc Exported() {}\nfunc main() {}",
}

func load(t *testing.T, dir string, files map[string]string, snapshots ...[]byte) *Module {
	t.Helper()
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
	m, err := Load(dir, snapshots...)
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
	snapshot := load(t, t.TempDir(), released).Snapshot()
	check := func(t *testing.T, files map[string]string, want ...string) {
		t.Helper()
		got, err := load(t, t.TempDir(), files, snapshot).Breaks(snapshot)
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
	t.Run("a moved type loses a field and a method", func(t *testing.T) {
		files := moved()
		files["internal/truth/truth.go"] = strings.NewReplacer("Hosts", "hosts", "Settle", "settle").Replace(files["internal/truth/truth.go"])
		check(t, files, "shape.Truth.Hosts: removed", "(*shape.Truth).Settle: removed", "user.Run.Hosts: removed", "user.Run.Settle: removed")
	})
	t.Run("incompatible edits", func(t *testing.T) {
		files := edited(t, "func New()", "func newTruth()", "Limit = 3", "Limit = 4", "Share = 0.1", "Share = 0.2", "var Commit string", "var Commit []byte",
			"Name() string", "Name() string; Wants() int", "N int", "N int; seen []int", "func (Tick) input() {}", "", "Add(E)", "Add(E, int)")
		delete(files, "empty/empty.go")
		check(t, files, "shape.New: removed", "package empty: removed", "shape.Limit: value changed from 3 to 4", "shape.Share: value changed from 0.1 to 0.2",
			"shape.Commit: changed from string to []byte", "shape.Checker.Wants: added", "shape.Key: old is comparable, new is not",
			"shape.Tick: no longer implements shape.Input", "(*shape.List[T0]).Add: changed from func(T0) to func(T0, int)")
	})
}
