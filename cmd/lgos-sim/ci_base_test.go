//go:build !lean

package main

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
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

// TestFilesOnTheBase has this build as its own base, so that only a change of the files can make a failure new.
func TestFilesOnTheBase(t *testing.T) {
	slow.Skip(t)
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("LGOS_SIM_AS_COMMAND", "1")
	const wrong = `duration: 4s
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member}]
steps: [{at: 2s, by: ann, do: graph_create, with: {type: note}}]
assert: [{query: 'note | count', equals: 7}, {query: 'note | count', equals: 8}]
`
	enterFolder(t, map[string]string{"old.yaml": wrong, "edited.yaml": strings.Replace(wrong, "7", "1", 1), ".gitignore": "out\n"})
	command(t, "run", "old.yaml", "--device", "cpu", "--out", "plans")
	first := commitFolder(t)
	putFile(t, "edited.yaml", wrong)
	putFile(t, "new.yaml", wrong)
	flags := " --base " + self + " --commit " + commitFolder(t)
	wantCI(t, exitPass, "old.yaml --plans plans"+flags, "plans 1 run: 1 older", "runs 1 run: 1 older")
	wantCI(t, exitFail, "old.yaml edited.yaml new.yaml"+flags, "3 runs: 1 older, 2 fail", "edited.yaml has changed since "+first[:7], "new.yaml is new since "+first[:7])
	wantCI(t, exitFail, "old.yaml --base HEAD~1 --commit abc1234", "--base has no effect")
}
