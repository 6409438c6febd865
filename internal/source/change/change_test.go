package change

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const sample = `package a

const limit = 3

const twice = 2 * limit

const (
	red = iota
	green
)

type pair struct{ limit int }

func f(n int) int {
	n++ // one more
	if n > twice {
		n--
		n *= 2
	} else if n < 0 {
		return green
	} else {
		n = 1
	}
	switch n {
	case 1:
		n += 5
		n += 6
	case 2:
		return pair{limit: 1}.limit
	}
	return n
}

func g(limit int) int { return limit }

var h = func() int {
	return 7
}
`

const user = `package b

import other "` + Module + `/node/a"

func f() int {
	return other.limit
}
`

func sampleNode() Sources { return Sources{"node/a/a.go": []byte(sample), "node/b/b.go": []byte(user)} }

var probeText = regexp.MustCompile(`lgosProbe\.Reach\(\d+\)(?:;| == 0 && )`)

// probedLines returns the lines of an overlay that have probes, with a dot for each.
func probedLines(overlay Sources) (lines []string) {
	for _, name := range slices.Sorted(maps.Keys(overlay)) {
		for line := range strings.Lines(string(overlay[name])) {
			if probeText.MatchString(line) {
				lines = append(lines, strings.TrimSpace(probeText.ReplaceAllString(line, "•")))
			}
		}
	}
	return lines
}

func TestBetween(t *testing.T) {
	for _, c := range []struct {
		name, find, replace string
		lines               []int
		probed              []string
	}{
		{"comment", "// one more", "/* other */", nil, nil},
		{"statement", "n *= 2", "n *= 3", []int{18}, []string{"•n *= 3"}},
		{"condition", "n > twice", "n >= twice", []int{16}, []string{"•if n >= twice {•"}},
		{"else if", "n < 0", "n < 0 || n > 9", []int{19}, []string{"} else if •(n < 0 || n > 9) {•"}},
		{"case", "case 2:", "case 2, 3:", []int{28}, []string{"case 2, 3:•"}},
		{"signature", "func f(n int) int", "func f(n int) (m int)", []int{14}, []string{"func f(n int) (m int) {•"}},
		{"deletion", "\t\tn *= 2\n", "", []int{18}, []string{"if n > twice {•"}},
		{"deletion at the end of a case", "\t\tn += 6\n", "", []int{27}, []string{"case 1:•"}},
		{"literal", "return 7", "return 8", []int{37}, []string{"•return 8"}},
		{"constant", "limit = 3", "limit = 4", []int{3}, []string{"•if n > twice {•", "•return other.limit"}},
		{"iota", "red = iota\n", "red = iota\n\tblue\n", []int{10}, []string{"•return green"}},
		{"field", "struct{ limit int }", "struct{ limit int8 }", []int{12}, []string{"•return pair{limit: 1}.limit"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			after := sampleNode()
			after["node/a/a.go"] = []byte(strings.Replace(sample, c.find, c.replace, 1))
			change, err := Between(sampleNode(), after)
			if err != nil {
				t.Fatal(err)
			}
			var lines []int
			for _, line := range change.Lines {
				lines = append(lines, line.Number)
			}
			probed := probedLines(change.Overlay())
			if !slices.Equal(lines, c.lines) || !slices.Equal(probed, c.probed) {
				t.Errorf("want lines %v with probes %q, got %v with %q", c.lines, c.probed, lines, probed)
			}
		})
	}
}

func TestEditsOutsideFunctions(t *testing.T) {
	const source = `package a

import "math/rand"

type count uint32

type Node struct {
	Sent  count
	Spare int "tag"
}

func (n *Node) ShareDisk() {}

func (n *Node) unused() {}

func init() {}

func init() { rand.Int() }

func (n *Node) send() {
	n.Sent++
}
`
	for _, c := range []struct{ find, replace, want string }{
		{"count uint32", "count uint8", "[•n.Sent++] []"},
		{"Sent  count", "Sent  uint8", "[•n.Sent++] []"},
		{`"tag"`, `"other"`, "[] [node/a.go (Node has changed, and no function names what has)]"},
		{"\tSpare", "\tMore int\n\tSpare", "[] [node/a.go (Node has changed, and no function names what has)]"},
		{"\tSpare int \"tag\"\n", "", "[] [node/a.go (Node has lost a field or method)]"},
		{"func (n *Node) ShareDisk() {}", "", "[] [node/a.go (Node.ShareDisk is deleted)]"},
		{"func (n *Node) ShareDisk() {}", "func f() {}", "[func f() {•}] [node/a.go (Node.ShareDisk is deleted)]"},
		{"func (n *Node) unused() {}", "", "[] [node/a.go (Node.unused is deleted)]"},
		{"func (n *Node) unused() {}", "func f() {}", "[func f() {•}] []"},
		{"func init() {}", "", "[] [node/a.go (init is deleted)]"},
		{"math/rand", "math/rand/v2", "[] [node/a.go (its imports or directives have changed)]"},
		{"package a", "//go:build js\npackage a", "[] [node/a.go (its imports or directives have changed)]"},
		{"package a", "// Package a is small.\npackage a", "[] []"},
	} {
		change, err := Between(Sources{"node/a.go": []byte(source)}, Sources{"node/a.go": []byte(strings.Replace(source, c.find, c.replace, 1))})
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(probedLines(change.Overlay()), change.Unaimed); got != c.want {
			t.Errorf("%q for %q: want the probes and other edits %s, got %s", c.replace, c.find, c.want, got)
		}
	}
}

func TestMoveIsNoChange(t *testing.T) {
	const g = "func g(limit int) int { return limit }\n"
	after := sampleNode()
	after["node/a/a.go"] = []byte(strings.Replace(sample, g, "", 1))
	after["node/a/g.go"] = []byte("package a\n" + g)
	c, err := Between(sampleNode(), after)
	if err != nil || len(c.Blocks) > 0 || len(c.Unaimed) > 0 {
		t.Errorf("got %+v (%v)", c, err)
	}
}

// TestOverlaysCompile probes every line of a file, and then every function.
func TestOverlaysCompile(t *testing.T) {
	node := Sources{"node/a/a.go": []byte(sample)}
	checker := NewChecker(node, goHere)
	c, err := Between(nil, node)
	if err == nil {
		err = c.ProbeExpressions(checker)
	}
	if err != nil {
		t.Fatal(err)
	}
	functions, names, err := FunctionOverlay(node)
	if err != nil || !slices.Equal(names, []string{"node/a.f", "node/a.g"}) {
		t.Fatalf("the functions are %q (%v)", names, err)
	}
	for _, overlay := range []Sources{c.Overlay(), functions} {
		text := overlay["node/a/a.go"]
		_, err := checker.versionWith(overlay, nil).load("node/a")
		if err != nil || strings.Count(string(text), "\n") != strings.Count(sample, "\n") {
			t.Errorf("%v\n%s", err, text)
		}
	}
}

// FuzzBetween checks that any two texts give an error, or an overlay that parses.
func FuzzBetween(f *testing.F) {
	f.Add(sample, strings.Replace(sample, "\t\tn--\n", "", 1))
	f.Add("", sample)
	f.Add("package a\nvar x = T{\n1,\n2,\n}", "package a\nvar x = T{\n1,\n}\nfunc f() { L: for { select { case <-x: goto L } } }")
	f.Fuzz(func(t *testing.T, before, after string) {
		c, err := Between(Sources{"node/a.go": []byte(before)}, Sources{"node/a.go": []byte(after)})
		if err != nil {
			return
		}
		for name, text := range c.Overlay() {
			_, err := parse(name, text)
			if err != nil {
				t.Fatalf("%v\n%s", err, text)
			}
		}
	})
}

// repository is a git repository for a test.
type repository struct {
	t    *testing.T
	root string
}

// newRepository returns one whose branch main has a commit with some files.
func newRepository(t *testing.T, files Sources) repository {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("git is not installed")
	}
	r := repository{t, t.TempDir()}
	r.git("init -q -b main")
	for name, text := range files {
		r.write(name, string(text))
	}
	r.commit()
	return r
}

func (r repository) write(name, text string) {
	file := filepath.Join(r.root, name)
	err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(text), 0o644))
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r repository) git(args string) {
	_, err := git(r.t.Context(), r.root, strings.Fields(args)...)
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r repository) commit() {
	r.git("add .")
	r.git("-c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qm next")
}

// since returns the changed lines, or the error.
func (r repository) since(revision string) string {
	c, err := Since(r.t.Context(), r.root, revision)
	if err != nil {
		return err.Error()
	}
	return fmt.Sprint(c.Lines)
}

func TestChangeBeginsAtTheMergeBase(t *testing.T) {
	r := newRepository(t, sampleNode())
	r.git("branch mine")
	r.write("node/a/a.go", strings.Replace(sample, "n = 1", "n = 2", 1))
	r.commit()
	r.git("checkout -q mine")
	r.write("node/b/b.go", strings.Replace(user, "limit", "twice", 1))
	r.commit()
	for _, revision := range []string{"main", "main...", "main...HEAD"} {
		if got := r.since(revision); got != "[{node/b/b.go 6 [0]}]" {
			t.Errorf("since %s: %s", revision, got)
		}
	}
	if got := r.since("main...other"); !strings.HasSuffix(got, "write main") {
		t.Error(got)
	}
}

func TestChangeHasAllThatTheNodeIsBuiltFrom(t *testing.T) {
	files := Sources{
		"go.mod":                 []byte("module " + Module + "\n"),
		"node/a.go":              []byte("package a\nimport _ \"" + Module + "/internal/fold\"\n"),
		"internal/fold/f.go":     []byte("package fold\nimport (_ \"embed\"; _ \"" + Module + "/internal/deep\")\n"),
		"internal/fold/list.txt": []byte("word\n"),
		"internal/deep/d.go":     []byte("package deep\n"),
		"internal/other/o.go":    []byte("package other\n"),
	}
	r := newRepository(t, files)
	for name, want := range map[string]string{
		"go.mod":                 "undirected one can test it: go.mod (it is not Go code)",
		"internal/fold/f.go":     "[{internal/fold/f.go 3 [0]}]",
		"internal/fold/list.txt": "internal/fold/list.txt (it is not Go code)",
		"internal/deep/d.go":     "[{internal/deep/d.go 2 [0]}]",
		"internal/other/o.go":    ErrNone.Error(),
	} {
		r.write(name, string(files[name])+"func f() {}\n")
		if got := r.since("HEAD"); !strings.Contains(got, want) {
			t.Errorf("an edit of %s: want %s, got %s", name, want, got)
		}
		r.write(name, string(files[name]))
	}
}

func TestSince(t *testing.T) {
	r := newRepository(t, Sources{"node/a/a.go": []byte(sample)})
	root, write := r.root, r.write
	write("node/a/a_test.go", "package a\nfunc helper() {}\n")
	write("node/browser/main.go", "package main\nfunc main() {}\n")
	_, err := Since(t.Context(), root, "HEAD")
	if !errors.Is(err, ErrNone) {
		t.Errorf("tests and the browser's code are a change: %v", err)
	}
	_, err = Since(t.Context(), root, "--output=x")
	if err == nil || !strings.Contains(err.Error(), "is not a revision") {
		t.Errorf("an option as the revision: %v", err)
	}

	write("node/a/a.go", strings.Replace(sample, "n = 1", "n = 2", 1))
	write("node/a/untracked.go", "package a\nfunc k() {}\n")
	index, _ := os.ReadFile(filepath.Join(root, ".git", "index"))
	c, err := Since(t.Context(), root, "HEAD")
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(c.Lines); got != "[{node/a/a.go 22 [0]} {node/a/untracked.go 2 [1]}]" {
		t.Errorf("the lines are %s", got)
	}
	if now, _ := os.ReadFile(filepath.Join(root, ".git", "index")); !slices.Equal(now, index) {
		t.Error("the index has changed")
	}
}
