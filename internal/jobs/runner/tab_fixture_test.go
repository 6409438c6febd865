package runner

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
	livejobs "github.com/lifegraph-os/lgos-sim/internal/live/jobs"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// buildWeb returns a folder with runner.js and the folder jobs.
func buildWeb(t *testing.T) string {
	const script = `scripts/web-jobs.sh "$0/jobs" "$0/work" && "$(scripts/web.sh install)/.bin/esbuild" --bundle --format=esm ` +
		`--log-level=warning --outdir="$0" node/browser/jobs/runner.ts`
	folder := t.TempDir()
	cmd := exec.CommandContext(t.Context(), "bash", "-c", script, folder)
	cmd.Dir = "../../.."
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return folder
}

// tab is a page of Chromium that has node/browser/jobs, with its server, and a native runner to compare it with.
type tab struct {
	*testing.T
	native  *Runner
	options map[string]any // of createRunner
	folder  string
	send    *json.Encoder
	receive *json.Decoder

	lock      sync.Mutex
	requests  []string
	overrides map[string]http.HandlerFunc // by path
}

func openTab(t *testing.T, folder string, flags ...string) *tab {
	b := &tab{T: t, native: New(device.NewCPU()), options: map[string]any{}, folder: folder, overrides: map[string]http.HandlerFunc{}}
	server := httptest.NewServer(b.handler())
	t.Cleanup(server.Close)
	library, err := filepath.Abs("../../../third_party/playwright-core/index.js")
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("node", append([]string{"testdata/tab.mjs", library, server.URL}, flags...)...)
	var console bytes.Buffer
	cmd.Stderr, cmd.WaitDelay = &console, time.Second
	in, _ := cmd.StdinPipe()
	out, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	deadline := time.AfterFunc(20*time.Minute, func() { _ = cmd.Process.Signal(os.Interrupt) })
	t.Cleanup(func() {
		in.Close()
		if err := cmd.Wait(); err != nil {
			t.Error(err)
		}
		t.Logf("the browser's console:\n%s", &console)
		deadline.Stop()
	})
	b.send, b.receive = json.NewEncoder(in), json.NewDecoder(out)
	return b
}

func (b *tab) handler() http.Handler {
	store, err := modelstore.FromEnvironment("")
	if err != nil {
		b.Fatal(err)
	}
	mux := http.NewServeMux()
	mux.Handle(livejobs.ModelsPath, livejobs.Models(store))
	mux.Handle("/", http.FileServer(http.Dir(b.folder)))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy",
			"default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; connect-src 'self'")
		w.Header().Set("Cache-Control", "no-store")
		b.lock.Lock()
		b.requests = append(b.requests, r.URL.Path)
		override := b.overrides[r.URL.Path]
		b.lock.Unlock()
		if override == nil {
			override = mux.ServeHTTP
		}
		override(w, r)
	})
}

// override replaces the server's response for a path. nil restores it.
func (b *tab) override(path string, h http.HandlerFunc) {
	b.lock.Lock()
	defer b.lock.Unlock()
	b.overrides[path] = h
}

// wantDownloads checks which files of jobs and models were requested since the last call.
func (b *tab) wantDownloads(want string) {
	b.Helper()
	b.lock.Lock()
	defer b.lock.Unlock()
	var got []string
	for _, path := range b.requests {
		if strings.HasPrefix(path, "/jobs/") || strings.HasPrefix(path, livejobs.ModelsPath) {
			got = append(got, strings.TrimSuffix(filepath.Base(path), ".wasm.gz"))
		}
	}
	if b.requests = nil; strings.Join(got, " ") != want {
		b.Errorf("the tab downloaded %q, want %q", got, want)
	}
}

func serveGzip(content []byte) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		z := gzip.NewWriter(w)
		z.Write(content)
		z.Close()
	}
}

func agentPath(hash [32]byte) string { return fmt.Sprintf("/jobs/agents/%x.wasm.gz", hash) }

// host makes a module an agent of both runners, and returns its hash.
func (b *tab) host(module []byte) []byte {
	hash := sha256.Sum256(module)
	b.native.Hosting.Add(module)
	b.override(agentPath(hash), serveGzip(module))
	return hash[:]
}

type tabResult struct {
	Out         []byte
	Work        uint64
	Err, Device string
}

// runAll starts some jobs at once.
func (b *tab) runAll(list ...step.Run) (results []tabResult) {
	b.Helper()
	err := b.send.Encode(map[string]any{"options": b.options, "jobs": list})
	if err == nil {
		err = b.receive.Decode(&results)
	}
	if err != nil || len(results) != len(list) {
		b.Fatalf("%d results for %d jobs: %v\nIf Chromium or playwright-core is missing, run scripts/setup.sh, "+
			"or do without: BROWSER=off", len(results), len(list), err)
	}
	return results
}

func (b *tab) run(job step.Run) tabResult { return b.runAll(job)[0] }

// agree checks that the tab gives the native runner's output, work and error.
func (b *tab) agree(name string, job step.Run) tabResult {
	b.Helper()
	start := time.Now()
	got := b.run(job)
	if took := time.Since(start); took > time.Second {
		b.Logf("%s: %.1f s", name, took.Seconds())
	}
	out, work, _, err := b.native.Do(&job)
	want := tabResult{Out: out, Work: work}
	if err != nil {
		want.Err = err.Error()
	}
	if !bytes.Equal(got.Out, want.Out) || got.Work != want.Work || got.Err != want.Err {
		b.Errorf("%s: the tab gives %.300q, work %d, error %q\nwant %.300q, work %d, error %q",
			name, got.Out, got.Work, got.Err, want.Out, want.Work, want.Err)
	}
	return got
}

func (b *tab) wantFailure(job step.Run, says string) {
	b.Helper()
	if got := b.run(job); !strings.Contains(got.Err, says) || len(got.Out) > 0 || got.Work > 0 {
		b.Errorf("%s gives %.100q, work %d, error %q; want an error with %q", job.Kernel, got.Out, got.Work, got.Err, says)
	}
}
