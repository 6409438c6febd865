package wasmnode

import (
	"bytes"
	"compress/gzip"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const firstRelease = "v0.1"

func mustOpen(t *testing.T, name string) *Build {
	t.Helper()
	b, err := Open(name, "")
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// boot returns the effects of a first boot.
func boot(p *Process) *step.Effects {
	out := &step.Effects{NextConn: 1}
	p.Step(step.Now{}, &step.Boot{Life: 1, Entropy: [32]byte{1}}, out)
	return out
}

func TestReleasesMatchTheirManifests(t *testing.T) {
	t.Chdir(t.TempDir()) // no repository
	t.Setenv("PATH", "")
	if len(Releases()) == 0 {
		t.Fatal("no release is embedded")
	}
	for _, b := range Releases() {
		short := b.Commit[:7]
		for name, want := range map[string]string{b.Name: b.Name, short: short, b.Commit: short} {
			if got := mustOpen(t, name); got.SHA256 != b.SHA256 || got.Name != want || got.Source() != want {
				t.Errorf("%s opens %s with SHA-256 %.12s, want %s with %.12s", name, got.Source(), got.SHA256, want, b.SHA256)
			}
		}
		d, err := b.describe()
		if err != nil {
			t.Fatal(err)
		}
		if d.Protocol != b.Protocol || d.Schema != b.Schema || !reflect.DeepEqual(d.Settings, b.Settings) || b.Recipe == "" {
			t.Errorf("%s describes itself as %+v, but its manifest is %+v", b.Name, d, b.Manifest)
		}
	}
}

func TestNodesAreDeterministicAndApart(t *testing.T) {
	b, cfg := mustOpen(t, firstRelease), node.Config{Fanout: 2, Period: time.Second, Receipts: 1}
	first, second := b.New(cfg), b.New(cfg)
	out := boot(first)
	if len(out.List) == 0 || !reflect.DeepEqual(out.List, boot(second).List) {
		t.Errorf("two equal boots have different effects, or none: %v", out.List)
	}
	if got, want := first.Inspect(step.InspectVersion), []byte{step.InspectLayout, 3, 2}; !bytes.Equal(got, want) {
		t.Errorf("version is %v, want %v", got, want)
	}
	if got := first.Inspect("no such query"); got != nil {
		t.Errorf("an unknown query gives %v, want nil", got)
	}
	out = new(step.Effects)
	first.Step(step.Now{}, &step.Request{ID: 7, Body: make([]byte, 1<<20)}, out) // larger than the inbox
	if len(out.List) != 1 || out.List[0].(*step.Reply).Request != 7 || out.List[0].(*step.Reply).Status != step.Denied {
		t.Errorf("a malformed request gives %v, want one denial", out.List)
	}
}

func TestPanicNamesTheBuild(t *testing.T) {
	p := mustOpen(t, firstRelease).New(node.Config{Spaces: []node.Space{{Genesis: []byte("not an operation")}}})
	defer func() {
		if text, _ := recover().(string); !strings.HasPrefix(text, "build v0.1: ") || !strings.Contains(text, "malformed") {
			t.Errorf("the panic is %q, want the build's name and the node's reason", text)
		}
	}()
	boot(p)
}

type ownStrategy struct{ gossip.Flood }

func TestCheckRefusesAStrategyFromGo(t *testing.T) {
	err := mustOpen(t, firstRelease).Check(node.Config{Broadcast: gossip.Policy{Strategy: func() gossip.Strategy { return ownStrategy{} }}})
	if err == nil || !strings.Contains(err.Error(), "ownStrategy") {
		t.Errorf("the error is %v, want one that names the strategy", err)
	}
}

func TestOpenExplainsBadNames(t *testing.T) {
	folder := t.TempDir()
	t.Chdir(folder)
	t.Setenv("GIT_CEILING_DIRECTORIES", filepath.Dir(folder))
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	z.Write([]byte("\x00asm\x01\x00\x00\x00"))
	z.Close()
	for name, content := range map[string]string{
		"text.wasm": "hello", "cut.wasm": "\x00asm\x01\x00\x00\x00\x01\x7f", "empty.wasm.gz": packed.String(), "cut.wasm.gz": packed.String()[:packed.Len()-6],
	} {
		if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	check := func(name, want string) {
		t.Helper()
		if _, err := Open(name, folder); err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), name) {
			t.Errorf("%s: the error is %v, want one with the name and %q", name, err, want)
		}
	}
	check("missing.wasm", "no such file")
	check("text.wasm", "not a WebAssembly module")
	check("cut.wasm", "not a valid WebAssembly module")
	check("cut.wasm.gz", "cannot decompress")
	check("empty.wasm.gz", "it is not a node")
	check(folder, "does not hold the sources")
	check("main", "needs git and a clone")
	runGit(t, "init", "-q")
	runGit(t, "commit", "-q", "--allow-empty", "-m", "empty")
	check("v9", "no such revision")
	check("--help", "no such revision")
	check("HEAD", "does not hold the sources")
}

func runGit(t *testing.T, args ...string) {
	t.Helper()
	if out, err := exec.Command("git", append([]string{"-c", "user.name=test", "-c", "user.email=test@example.org"}, args...)...).CombinedOutput(); err != nil {
		t.Fatalf("git %v: %v\n%s", args, err, out)
	}
}

// A commit and a folder with the same files share one entry of the cache, and later edits do not reach the commit.
func TestCommitIsReadFromGit(t *testing.T) {
	folder := t.TempDir()
	t.Chdir(folder)
	write := func(name, text string) {
		if os.MkdirAll(filepath.Dir(name), 0o755) != nil || os.WriteFile(name, []byte(text), 0o644) != nil {
			t.Fatal("cannot write", name)
		}
	}
	write("go.mod", "module "+modulePath)
	write("node/node.go", "package node")
	write("node/node_test.go", "package node")
	runGit(t, "init", "-q")
	runGit(t, "add", ".")
	runGit(t, "commit", "-q", "-m", "first")
	keyOf := func(s *source, err error) string {
		if err != nil {
			t.Fatal(err)
		}
		return s.key(nil)
	}
	before := keyOf(readFolder(folder))
	if write("node/node_test.go", "package other"); keyOf(readFolder(folder)) != before {
		t.Error("a test changes the key")
	}
	if write("node/node.go", "package other"); keyOf(readFolder(folder)) == before {
		t.Error("an edit of the node does not change the key")
	}
	t.Chdir("node")
	if keyOf(readCommit("HEAD")) != before {
		t.Error("the commit differs from the folder from which it was made")
	}
}

func TestCacheDropsDamagedAndOldModules(t *testing.T) {
	folder := t.TempDir()
	name := func(i int) string { return filepath.Join(folder, strings.Repeat("m", i+1)) }
	for i := range maxCached + 1 {
		writeCached(name(i), []byte("module"))
		os.Chtimes(name(i), time.Time{}, time.Unix(int64(i), 0))
	}
	if _, ok := readCached(name(0)); ok {
		t.Error("the oldest module is still there")
	}
	if module, ok := readCached(name(1)); !ok || string(module) != "module" {
		t.Errorf("read %q, %v", module, ok)
	}
	stored, _ := os.ReadFile(name(1))
	stored[0] ^= 1
	os.WriteFile(name(1), stored, 0o644)
	if _, ok := readCached(name(1)); ok {
		t.Error("a damaged module is used")
	}
}

func TestSavedBuildOpens(t *testing.T) {
	b, file := mustOpen(t, firstRelease), filepath.Join(t.TempDir(), "old.wasm")
	if _, err := b.Save(file); err != nil {
		t.Fatal(err)
	}
	if again := mustOpen(t, file); again.SHA256 != b.SHA256 || again.Protocol != b.Protocol || again.Toolchain != b.Toolchain {
		t.Errorf("saved %+v, opened %+v", b.Manifest, again.Manifest)
	}
}
