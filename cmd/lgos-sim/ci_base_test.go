//go:build !lean

package main

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// TestThisBuildAsBase guards the rows of replay that ci --base of later commits will read.
func TestThisBuildAsBase(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("LGOS_SIM_AS_COMMAND", "1")
	s, _ := scenarios.Find("canary")
	s.Expect, s.Duration = nil, 8*time.Second
	plan, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1, Nodes: 12})
	if err != nil {
		t.Fatal(err)
	}
	base := search.Predecessor{Binary: self}
	left, err := base.NotViolated(t.Context(), plan, []string{"compute/correct-result", "compute/consent"})
	if err != nil || !slices.Equal(left, []string{"compute/consent"}) {
		t.Errorf("not violated: %q (%v)", left, err)
	}
}

func TestUnknownBase(t *testing.T) {
	code, _, errs := command(t, "ci", "--commit", "0123456", "--base", "no-such-revision", "--out", t.TempDir())
	if code != exitUsage || !strings.Contains(errs, "--base no-such-revision is neither") {
		t.Errorf("exit %d: %s", code, errs)
	}
}
