//go:build !lean

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/ci"
	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/internal/source/gitrepo"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// This file gives ci the earlier builds of --compare and --base.

// comparing says with what the runs are compared, if with anything. It builds in dir.
func (f *ciFlags) comparing(dir string) {
	autoApplies := f.Budget > 0 || f.FailSlower != nil || f.onlyPerformance()
	if f.compare == "none" || f.compare == "auto" && !autoApplies {
		return
	}
	f.Before = func(ctx context.Context) (*search.Predecessor, error) {
		other, why := f.compare, ""
		if other == "auto" {
			other, why = f.previousRevision(ctx)
		}
		if why != "" {
			return nil, ci.NoEarlierBuild(why)
		}
		b, err := predecessor(ctx, "--compare", other, dir)
		_, goFailed := errors.AsType[*exec.ExitError](err)
		switch {
		case err == nil:
			return b, nil
		case goFailed && f.clone != "" && ctx.Err() == nil: // the commit may be the one that repairs it
			return nil, ci.NoEarlierBuild(fmt.Sprintf("%s cannot be built: %s", other, firstComplaint(err)))
		case f.compare == "auto":
			return nil, ci.NoEarlierBuild(err.Error())
		}
		return nil, err
	}
}

// previousRevision returns what --compare auto stands for, or why there is nothing.
func (f *ciFlags) previousRevision(ctx context.Context) (revision, why string) {
	if f.testedCommit == "" {
		return before(ctx, f.Commit)
	}
	return fetched(ctx, f.testedCommit+"~1") // the binary may be of any commit that has this node
}

// firstComplaint returns the first line that a failed build has printed, apart from progress and the names of packages.
func firstComplaint(err error) string {
	status, output, _ := strings.Cut(err.Error(), "\n")
	for line := range strings.Lines(output) {
		if !strings.HasPrefix(line, "#") && !strings.HasPrefix(line, "go: downloading") {
			return strings.TrimSpace(line)
		}
	}
	return status
}

// useBase has failures tried on --base, which is built in dir.
func (f *ciFlags) useBase(stderr io.Writer, dir string) {
	switch {
	case f.base == "":
		return
	case f.Own && f.clone == "" && !exists(f.base):
		printError(stderr, "warning: --base has no effect, since outside a clone of lgos-sim it must be an lgos-sim binary")
		return
	}
	f.Base = func(ctx context.Context) (*search.Predecessor, error) { return basePredecessor(ctx, f.base, dir) }
	f.CheckUnchanged = f.checkUnchanged
}

// checkUnchanged returns an error unless the base has a scenario's or a plan's file as it is now, and the files that it names.
// No commit can have changed a file outside the repository.
func (f *ciFlags) checkUnchanged(ctx context.Context, file string) error {
	out, err := gitrepo.Command(ctx, "", "rev-parse", "--show-toplevel").Output()
	if err != nil {
		if inRepository(".") {
			return fmt.Errorf("git cannot tell whether %s has changed: %w", file, err)
		}
		return nil
	}
	top := strings.TrimSpace(string(out))
	i := slices.IndexFunc(f.Plans, func(p ci.Plan) bool { return p.File == file })
	if isBuiltIn := i >= 0 && f.plans == ""; isBuiltIn {
		if f.clone == "" {
			return nil
		}
		return f.checkInBase(ctx, top, filepath.Join(f.clone, file), f.Plans[i].Text)
	}
	for _, input := range scenarioInputs(file) {
		text, err := readFile(input)
		if err == nil {
			err = f.checkInBase(ctx, top, input, text)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// inRepository reports whether a folder is in a git repository, without asking git.
func inRepository(dir string) bool {
	dir, _ = filepath.Abs(dir)
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if exists(filepath.Join(dir, ".git")) {
			return true
		}
	}
	return false
}

// checkInBase is checkUnchanged for one file, with the text that ran. top is the repository's top folder.
func (f *ciFlags) checkInBase(ctx context.Context, top, file string, text []byte) error {
	dir, err := filepath.Abs(filepath.Dir(file))
	if err != nil {
		return err
	}
	resolved, err := filepath.EvalSymlinks(dir) // as git reports top
	if err == nil {
		dir = resolved
	}
	name, err := filepath.Rel(top, filepath.Join(dir, filepath.Base(file)))
	if err != nil || !filepath.IsLocal(name) {
		return nil
	}
	name = filepath.ToSlash(name)
	commit, err := f.baseOfFiles(ctx)
	if err != nil {
		return fmt.Errorf("git cannot tell whether %s has changed: %w", name, err)
	}
	earlier, err := gitrepo.Command(ctx, top, "cat-file", "blob", commit+":"+name).Output()
	switch {
	case err != nil:
		return fmt.Errorf("%s is new since %.7s", name, commit)
	case !change.SameText(earlier, text):
		return fmt.Errorf("%s has changed since %.7s", name, commit)
	}
	return nil
}

// baseOfFiles returns the commit that has the base's files. A binary has none, so the previous commit's stand for them.
func (f *ciFlags) baseOfFiles(ctx context.Context) (string, error) {
	switch {
	case !exists(f.base):
		return gitrepo.ForkPoint(ctx, "", f.base)
	case isRevision(ctx, f.Commit):
		return gitrepo.Resolve(ctx, "", f.Commit+"~1")
	}
	return gitrepo.Resolve(ctx, "", "HEAD~1")
}
