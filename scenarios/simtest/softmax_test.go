//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package simtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// faultyCopies has tests that are their own GPU worker, and edit the example's shader. Each fails with what the user would read.
const faultyCopies = `package main

import (
	"os"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestMain(m *testing.M) {
	if os.Getenv("FORGETS") == "" {
		device.ServeIfWorker()
	}
	shader = strings.Replace(shader, os.Getenv("OLD"), os.Getenv("NEW"), 1)
	os.Exit(m.Run())
}

func TestBench(*testing.T) { main() }

func TestRun(t *testing.T) {
	s, _ := scenarios.ParseWith("softmax.yaml", []byte(scenario), scenarios.Extensions{Kernels: []gpu.Custom{softmax()}})
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1, Device: "auto"})
	if err != nil {
		t.Fatal("error:", err)
	}
	t.Fatal(o.Record.Warnings, "the run passed, with the digest", o.Record.Digest)
}
`

func TestSoftmaxFromAnotherModule(t *testing.T) {
	slow.Skip(t)
	dir := newModule(t, "../examples/softmax")
	run := func(env []string, args ...string) (string, error) {
		cmd := exec.CommandContext(t.Context(), args[0], args[1:]...)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), env...)
		out, err := cmd.CombinedOutput()
		return strings.Join(strings.Fields(string(out)), " "), err
	}
	mustRun := func(args ...string) string {
		out, err := run(nil, args...)
		if err != nil {
			t.Fatalf("%q: %v\n%s", args, err, out)
		}
		return out
	}
	mustRun("go", "build", "-ldflags=-s -w", "-o", "softmax", ".")
	digest := regexp.MustCompile(`the run passed, with the digest \w+`).FindString(mustRun("./softmax", "-device", "cpu"))
	if digest == "" {
		t.Fatal("the example printed no digest")
	}
	if os.Getenv("GPU") == "off" {
		return
	}
	out := mustRun("./softmax")
	if !strings.Contains(out, digest) || !strings.Contains(out, "within a tolerance softmax.f32") || !strings.Contains(out, " close ") || strings.Contains(out, "warning") {
		t.Errorf("want rows that are close, no warning, and %q:\n%s", digest, out)
	}

	if err := os.WriteFile(filepath.Join(dir, "edited_test.go"), []byte(faultyCopies), 0o644); err != nil {
		t.Fatal(err)
	}
	mustRun("go", "test", "-c", "-vet=off", "-ldflags=-s -w", "-o", "softmax.test", ".")
	typo, wrong := []string{"OLD=var top", "NEW=var tip"}, []string{"OLD=/ sum", "NEW=/ (sum + 0.01)"}
	wrongInTasks := []string{"OLD=id.x >= header.rows", "NEW=id.x >= header.rows || header.rows == 4u"}
	for _, c := range []struct {
		test string
		env  []string
		want string
	}{
		{"Bench", typo, "compute kernel softmax.f32: its WGSL does not run"},
		{"Bench", wrong, "but softmax.f32 differs from its reference"},
		{"Bench", []string{"FORGETS=1"}, "call device.ServeIfWorker first in main or TestMain"},
		{"Run", typo, "error: compute kernel softmax.f32: its WGSL does not run"},
		{"Run", wrong, `\[the CPU computes softmax.f32 in place of the GPU .*\] ` + digest},
		{"Run", wrongInTasks, `softmax.f32 differs from its reference for the header \[4 512\]\] ` + digest},
	} {
		out, err := run(c.env, "./softmax.test", "-test.run="+c.test)
		if err == nil || !regexp.MustCompile(c.want).MatchString(out) {
			t.Errorf("%s with %q: want a failure with %q, got:\n%s", c.test, c.env, c.want, out)
		}
	}
}
