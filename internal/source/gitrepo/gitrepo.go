// Package gitrepo reads the git repository of a folder without changing it, also if lgos-sim runs in a git hook.
package gitrepo

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/source/released"
)

// Env returns this process's environment for git, and for a program that may run git, as go does to download a module.
// It leaves out the variables by which git points a hook at its repository and index. With them, git would use those in any
// folder; see githooks(5).
func Env() []string {
	ofHook := []string{"GIT_DIR", "GIT_COMMON_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_PREFIX"}
	env := slices.DeleteFunc(os.Environ(), func(pair string) bool {
		name, _, _ := strings.Cut(pair, "=")
		return slices.Contains(ofHook, name)
	})
	return append(env, "GIT_OPTIONAL_LOCKS=0") // otherwise git status rewrites the index
}

// Command returns git as it runs in a folder, or in the current one if dir is empty.
func Command(ctx context.Context, dir string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "git", args...)
	cmd.Dir = dir
	cmd.Env = Env()
	return cmd
}

// Resolve returns the hash of the commit that a name stands for: a revision, or else a release such as v0.4, for which a clone
// has no tag. "REV..." is the ForkPoint of REV. The error says what to do, and does not repeat the name.
func Resolve(ctx context.Context, dir, name string) (string, error) {
	if strings.Contains(name, "...") {
		return ForkPoint(ctx, dir, name)
	}
	hash, err := commitOf(ctx, dir, name)
	if err == nil {
		return hash, nil
	}
	releases := released.All()
	i := slices.IndexFunc(releases, func(r released.Release) bool { return r.Name == name })
	if i < 0 {
		return "", whyMissing(ctx, dir, "the repository has no such revision")
	}
	hash, err = commitOf(ctx, dir, releases[i].Commit)
	if err != nil {
		return "", whyMissing(ctx, dir, fmt.Sprintf("the repository lacks commit %s of that release; run this in a clone of lgos-sim", releases[i].Commit))
	}
	return hash, nil
}

// ForkPoint returns the hash of the commit at which HEAD's history leaves that of a name: their merge base. As in git diff, the name
// may end in "..." or "...HEAD". Without the dots it stands for its own commit if git knows no merge base, as in a shallow clone.
func ForkPoint(ctx context.Context, dir, name string) (string, error) {
	revision, other, dotted := strings.Cut(name, "...")
	if other != "" && other != "HEAD" {
		return "", fmt.Errorf("a change ends at the working folder: write %s", revision)
	}
	commit, err := Resolve(ctx, dir, revision)
	if err != nil {
		return "", err
	}
	base, err := Command(ctx, dir, "merge-base", commit, "HEAD").Output()
	switch {
	case err == nil:
		return strings.TrimSpace(string(base)), nil
	case dotted:
		return "", whyMissing(ctx, dir, "it has no commit in common with HEAD")
	}
	return commit, nil
}

func commitOf(ctx context.Context, dir, revision string) (string, error) {
	out, err := Command(ctx, dir, "rev-parse", "--verify", "--quiet", "--end-of-options", revision+"^{commit}").Output()
	return strings.TrimSpace(string(out)), err
}

// whyMissing explains why git cannot find a commit. inFullClone is the explanation if the folder has a repository with its whole history.
func whyMissing(ctx context.Context, dir, inFullClone string) error {
	shallow, err := Command(ctx, dir, "rev-parse", "--is-shallow-repository").Output()
	failed, ran := errors.AsType[*exec.ExitError](err)
	switch {
	case ran:
		said, _, _ := strings.Cut(string(failed.Stderr), "\n")
		return fmt.Errorf("run this in a clone of lgos-sim (git says %q)", said)
	case err != nil:
		return fmt.Errorf("it needs git and a clone of lgos-sim: %w", err)
	case strings.TrimSpace(string(shallow)) == "true":
		return errors.New("this clone is shallow, and may lack the commit: run git fetch --unshallow, or clone with a greater depth")
	}
	return errors.New(inFullClone)
}
