//go:build !lean

package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// predecessor finds or builds the earlier build that OTHER names, a lgos-sim binary or a git revision. What it builds lies in
// dir.
func predecessor(ctx context.Context, other, dir string) (*search.Predecessor, error) {
	if err := checkOther(ctx, other); err != nil {
		return nil, err
	}
	if _, err := os.Stat(other); err == nil {
		binary, err := filepath.Abs(other) // a bare name is not looked for in PATH
		return &search.Predecessor{Binary: binary, Name: other}, err
	}
	binary, commit, err := bench.BuildRevision(ctx, other, dir)
	if err != nil {
		return nil, fmt.Errorf("--compare %s: %w", other, err)
	}
	return &search.Predecessor{Binary: binary, Name: commit[:7]}, nil
}

// checkOther says what is wrong with OTHER before anything long begins.
func checkOther(ctx context.Context, other string) error {
	switch info, err := os.Stat(other); {
	case err != nil && !isRevision(ctx, other):
		return fmt.Errorf("--compare %s is neither a file nor a revision of this git repository", other)
	case err == nil && (!info.Mode().IsRegular() || info.Mode()&0o111 == 0):
		return fmt.Errorf("--compare %s is not executable: give an lgos-sim binary or a git revision", other)
	}
	return nil
}

func isRevision(ctx context.Context, name string) bool {
	return exec.CommandContext(ctx, "git", "rev-parse", "--verify", "--quiet", "--end-of-options", name+"^{commit}").Run() == nil
}

// before names the revision that this build's changes are held against: its own commit where files had changed, else the one
// before it. Where git does not have it, it says why.
func before(ctx context.Context, commit string) (revision, why string) {
	b := scenarios.Build()
	if b.Commit != "" {
		commit = b.Commit
	}
	if revision = commit; !b.Dirty || !edited(ctx, commit) {
		revision += "~1"
	}
	if !isRevision(ctx, revision) {
		return "", fmt.Sprintf("git cannot find %s (a shallow clone?): fetch it, or give --compare OTHER or --compare none", revision)
	}
	return revision, ""
}

// edited tells whether files here differ from a commit, or Go files are new. A build calls itself changed for any new file, as a plan
// that somebody kept beside it.
func edited(ctx context.Context, commit string) bool {
	changed := exec.CommandContext(ctx, "git", "diff", "--quiet", commit).Run() != nil
	fresh, err := exec.CommandContext(ctx, "git", "ls-files", "--others", "--exclude-standard", ":/*.go").Output()
	return changed || err != nil || len(fresh) > 0
}

// parting finds the first event of a run that an earlier build does not have.
func parting(ctx context.Context, t *target, other string, set scenarios.Settings) (*results.Verdict, error) {
	dir, err := os.MkdirTemp("", "lgos-sim-before-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	b, err := predecessor(ctx, other, dir)
	if err != nil {
		return nil, err
	}
	p := t.plan
	if p == nil {
		drawn := set
		drawn.Seed = t.seed
		if p, err = scenarios.NewPlan(t.scenario, drawn); err != nil {
			return nil, err
		}
	}
	r, err := b.Compare(ctx, p, set)
	if err != nil {
		return nil, err
	}
	if len(r.Verdicts) == 0 {
		return nil, exit{exitNotGreen, "there is nothing to explain: both builds behave the same, event for event"}
	}
	return &r.Verdicts[0], nil
}
