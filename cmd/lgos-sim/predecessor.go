//go:build !lean

package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"github.com/lifegraph-os/lgos-sim/internal/source/gitrepo"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// predecessor finds or builds the earlier build that OTHER names: an lgos-sim binary, a git revision or a release.
// It builds in dir.
func predecessor(ctx context.Context, flag, other, dir string) (*search.Predecessor, error) {
	if err := checkOther(ctx, flag, other); err != nil {
		return nil, err
	}
	if _, err := os.Stat(other); err == nil {
		binary, err := filepath.Abs(other) // so that a bare name is not looked up in PATH
		return &search.Predecessor{Binary: binary, Name: other}, err
	}
	revision, err := gitrepo.Resolve(ctx, "", other)
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w", flag, other, err)
	}
	binary, commit, err := bench.BuildRevision(ctx, revision, dir)
	if err != nil {
		return nil, fmt.Errorf("%s %s: %w", flag, other, err)
	}
	return &search.Predecessor{Binary: binary, Name: commit[:7]}, nil
}

// checkOther validates OTHER before any long work starts.
func checkOther(ctx context.Context, flag, other string) error {
	info, err := os.Stat(other)
	if err == nil {
		if !info.Mode().IsRegular() || info.Mode()&0o111 == 0 {
			return fmt.Errorf("%s %s is not executable: give an lgos-sim binary or a git revision", flag, other)
		}
		return nil
	}
	_, err = gitrepo.Resolve(ctx, "", other)
	if err != nil {
		return fmt.Errorf("%s %s is neither a file nor a revision here: %w", flag, other, err)
	}
	return nil
}

func isRevision(ctx context.Context, name string) bool {
	_, err := gitrepo.Resolve(ctx, "", name)
	return err == nil
}

// before returns the revision to compare this build with: its own commit if there are uncommitted changes, or else the
// parent. If git does not have that revision, it returns why instead.
func before(ctx context.Context, commit string) (revision, why string) {
	b := scenarios.Build()
	if b.Commit != "" {
		commit = b.Commit
	}
	if revision = commit; !b.Dirty || !hasSourceChanges(ctx, commit) {
		revision += "~1"
	}
	return fetched(ctx, revision)
}

// fetched returns a revision to compare with if git has it, or else why there is none.
func fetched(ctx context.Context, revision string) (_, why string) {
	if !isRevision(ctx, revision) {
		return "", fmt.Sprintf("git cannot find %s (a shallow clone?): fetch it, or give --compare OTHER or --compare none", revision)
	}
	return revision, ""
}

// hasSourceChanges reports whether tracked files differ from a commit, or there are untracked Go files. The build's
// dirty flag is too broad: any untracked file, such as a saved plan, sets it.
func hasSourceChanges(ctx context.Context, commit string) bool {
	// git diff would rewrite the index. Without a patch, diff-index would also count files that were only touched.
	patch, err := gitrepo.Command(ctx, "", "diff-index", "--patch", commit, "--").Output()
	if err != nil || len(patch) > 0 {
		return true
	}
	fresh, err := gitrepo.Command(ctx, "", "ls-files", "--others", "--exclude-standard", ":/*.go").Output()
	return err != nil || len(fresh) > 0
}

// parting finds the first event at which a run diverges from an earlier build.
func parting(ctx context.Context, t *target, other string, set scenarios.Settings) (*results.Verdict, error) {
	dir, err := os.MkdirTemp("", "lgos-sim-before-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	b, err := predecessor(ctx, "--compare", other, dir)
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

// basePredecessor returns the build of --base. For a branch that has gone on, that is the commit at which HEAD has left it: a bug
// that the branch has fixed since is not HEAD's.
func basePredecessor(ctx context.Context, base, dir string) (*search.Predecessor, error) {
	tip, _ := gitrepo.Resolve(ctx, "", base)
	fork, err := gitrepo.ForkPoint(ctx, "", base)
	if err == nil && fork != tip && !exists(base) {
		base = fork
	}
	return predecessor(ctx, "--base", base, dir)
}
