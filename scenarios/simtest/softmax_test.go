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

// faultyCopies runs the example with an edit to its shader, as a test that is its own GPU worker. The example's main ends the
// process at an error.
const faultyCopies = `package main

import (
	"os"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
)

func TestMain(m *testing.M) {
	if os.Getenv("FORGETS") == "" {
		device.ServeIfWorker()
	}
	os.Exit(m.Run())
}

func TestEdited(*testing.T) {
	shader = strings.Replace(shader, os.Getenv("OLD"), os.Getenv("NEW"), 1)
	main()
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
	for want, env := range map[string][]string{
		"compute kernel softmax.f32: its WGSL does not run":   {"OLD=var top", "NEW=var tip"},
		"but softmax.f32 differs from its reference":          {"OLD=/ sum", "NEW=/ (sum + 0.01)"},
		"call device.ServeIfWorker first in main or TestMain": {"FORGETS=1"},
	} {
		if out, err := run(env, "./softmax.test"); err == nil || !strings.Contains(out, want) {
			t.Errorf("%q: want an error with %q, got:\n%s", env, want, out)
		}
	}
}
