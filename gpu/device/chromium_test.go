package device

import (
	"bytes"
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/slow"
)

//go:embed testdata/webgpu.js
var webGPUScript string

// TestChromiumAgreesWithReference runs every kernel's Program on Chromium's WebGPU, whose shader compiler and driver
// share no code with those of the worker, and compares the bits.
func TestChromiumAgreesWithReference(t *testing.T) {
	if os.Getenv("BROWSER") == "off" || gpuOff() {
		t.Skip("BROWSER=off or GPU=off: the kernels are not run in Chromium")
	}
	slow.Skip(t)
	cases := shapedInputs(t)
	r := rand.New(rand.NewPCG(8, 8))
	for _, k := range gpu.All() {
		for _, size := range []int{1, 40, 1500, 40000} {
			cases = append(cases, shapedInput{fmt.Sprint("random, size ", size), k.Name, k.Random(r, size)})
		}
	}
	programs := make([]*gpu.Program, len(cases))
	for i, c := range cases {
		var err error
		if programs[i], err = byName(t, c.kernel).Lower(c.input); err != nil {
			t.Fatal(err)
		}
	}
	for i, got := range runInChromium(t, programs) {
		c := cases[i]
		want, _, _ := byName(t, c.kernel).Reference(c.input)
		if !bytes.Equal(got.Output, want) {
			t.Errorf("%s, %s: the output differs from the Reference's. %s", c.kernel, c.name, got.Error)
		}
	}
}

type chromiumResult struct {
	Output []byte
	Error  string
}

// runInChromium returns a result for each program.
func runInChromium(t *testing.T, programs []*gpu.Program) []chromiumResult {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/programs" {
			json.NewEncoder(w).Encode(programs)
			return
		}
		fmt.Fprint(w, "<!doctype html><title>kernels</title>")
	}))
	defer server.Close()
	library, err := filepath.Abs("../../third_party/playwright-core/index.js")
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, "node", "-e", webGPUScript, library, server.URL)
	var stderr bytes.Buffer
	cmd.Stderr, cmd.WaitDelay = &stderr, time.Second
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v\n%s\nIf Chromium or playwright-core is missing, run scripts/setup.sh, or do without: BROWSER=off", err, &stderr)
	}
	var reply struct {
		Adapter string
		Results []chromiumResult
	}
	if err := json.Unmarshal(out, &reply); err != nil || len(reply.Results) != len(programs) {
		t.Fatalf("got %d results for %d programs (error: %v)", len(reply.Results), len(programs), err)
	}
	t.Logf("%d programs on %s", len(programs), reply.Adapter)
	return reply.Results
}
