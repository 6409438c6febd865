package gotest

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

func module(t *testing.T) string {
	root := t.TempDir()
	const header = "package p\nimport \"testing\"\n"
	for name, text := range map[string]string{
		"go.mod":           "module m\n",
		"bare/p.go":        "package p\n",
		"good/p_test.go":   header + `func TestSlow(t *testing.T) { if !testing.Short() { t.Fail() } }`,
		"bad/p_test.go":    header + `func TestBad(t *testing.T) { t.Error("\n::error::wrong") }`,
		"broken/p_test.go": header + `func TestBroken(t *testing.T) { missing() }`,
	} {
		file := filepath.Join(root, name)
		err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(text), 0o644))
		if err != nil {
			t.Fatal(err)
		}
	}
	return root
}

func TestShort(t *testing.T) {
	root := module(t)
	if r := Short(t.Context(), root, []string{"bare", "removed"}, 1); r != nil || r.Failed() {
		t.Errorf("folders without tests give %v", r)
	}
	r := Short(t.Context(), root, []string{"bare", "good"}, 1)
	if r.Outcome != results.Pass || !strings.HasPrefix(r.String(), "the short tests of 1 changed package pass") {
		t.Errorf("%s\n%s", r, r.Details())
	}
	r = Short(t.Context(), root, []string{"bad", "broken"}, 1)
	if !r.Failed() || r.String() != "TestBad failed; repeat with go test -short m/bad m/broken" || r.Case("c").Outcome != results.Fail {
		t.Error(r)
	}
	if details := r.Details(); !strings.Contains(details, "undefined: missing") || !strings.Contains(details, "|         ::error::wrong") {
		t.Error(details)
	}
}

func TestStoppedTestsDoNotFail(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	r := Short(ctx, module(t), []string{"bad"}, 1)
	if r.Failed() || !strings.Contains(r.Case("c").Known, "were stopped") {
		t.Error(r)
	}
}
