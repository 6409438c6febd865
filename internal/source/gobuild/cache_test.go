package gobuild

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"
)

// TestOwnBuildLeavesTheCache builds a small program with an edit, and searches the compiled packages of the build cache for it.
func TestOwnBuildLeavesTheCache(t *testing.T) {
	w := &Builder{Ctx: t.Context(), Root: t.TempDir(), Temp: t.TempDir()}
	for name, text := range map[string]string{
		"go.mod":       "module example.com/program\ngo 1.22\n",
		"main.go":      "package main\nimport \"example.com/program/text\"\nfunc main() { print(text.Text) }\n",
		"text/text.go": "package text\nconst Text = \"\"\n",
	} {
		file := filepath.Join(w.Root, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	cache, err := w.GoCommand("env", "GOCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
	for _, w.Discard = range []bool{false, true} {
		started := time.Now()
		marker := fmt.Sprint("edited at ", started.UnixNano())
		edit := map[string][]byte{"text/text.go": fmt.Appendf(nil, "package text\nconst Text = %q\n", marker)}
		if why, err := w.Compile(filepath.Join(w.Temp, "program"), edit, "build", "."); why != "" || err != nil {
			t.Fatal(why, err)
		}
		want := 2
		if w.Discard {
			want = 0
		}
		if got := cachedWith(t, strings.TrimSpace(string(cache)), marker, started); got != want {
			t.Errorf("with discard=%v the cache has %d packages with the edit, want %d", w.Discard, got, want)
		}
	}
}

// cachedWith counts the small, recent files of a build cache that contain a marker.
func cachedWith(t *testing.T, cache, marker string, since time.Time) (n int) {
	files, err := filepath.Glob(filepath.Join(cache, "*", "*-d"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		info, err := os.Stat(file)
		if err != nil || info.Size() > 1<<20 || info.ModTime().Before(since.Add(-2*time.Second)) {
			continue
		}
		if content, err := os.ReadFile(file); err == nil && strings.Contains(string(content), marker) {
			n++
		}
	}
	return n
}

// TestDiscardKeepsSharedPackages checks that the packages of the unedited program stay in the cache, even after an edit that changes
// nothing. A build beside the mutant's may be about to link them.
func TestDiscardKeepsSharedPackages(t *testing.T) {
	w := &Builder{Ctx: t.Context(), Root: t.TempDir(), Temp: t.TempDir(), Discard: true}
	const text = "package text\n//go:noinline\nfunc Text() string { return %q }\n"
	err := os.CopyFS(w.Root, fstest.MapFS{
		"go.mod":       {Data: []byte("module example.com/shared\ngo 1.22\n")},
		"main.go":      {Data: []byte("package main\nimport \"example.com/shared/page\"\nfunc main() { page.Print() }\n")},
		"page/page.go": {Data: []byte("package page\nimport \"example.com/shared/text\"\nfunc Print() { print(text.Text()) }\n")},
		"text/text.go": {Data: fmt.Appendf(nil, text, "old")},
	})
	if err != nil {
		t.Fatal(err)
	}
	shared, err := w.compiledPackages([]string{"-buildvcs=false", "."})
	if err != nil {
		t.Fatal(err)
	}
	for _, value := range []string{"new", "old"} {
		edit := map[string][]byte{"text/text.go": fmt.Appendf(nil, text, value)}
		if why, err := w.Compile(filepath.Join(w.Temp, "program"), edit, "build", "."); why != "" || err != nil {
			t.Fatal(why, err)
		}
		for _, file := range shared {
			if _, err := os.Stat(file); err != nil {
				t.Errorf("after the edit to %q: %v", value, err)
			}
		}
	}
}
