package bench

import (
	"bytes"
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/gobuild"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// BuildRevision builds the command at a git revision into dir, with cgo if this build has it, and returns the binary
// and the commit. It uses a temporary worktree, so the working directory is not touched.
func BuildRevision(ctx context.Context, revision, dir string) (binary, commit string, err error) {
	out, err := exec.CommandContext(ctx, "git", "rev-parse", "--verify", "--quiet", "--end-of-options", revision+"^{commit}").Output()
	if err != nil {
		return "", "", fmt.Errorf("%s is neither a file nor a revision of this git repository", revision)
	}
	commit = strings.TrimSpace(string(out))
	tree, binary := filepath.Join(dir, "tree"), filepath.Join(dir, "lgos-sim-"+commit[:7])
	do := func(c *exec.Cmd) error {
		if output, err := c.CombinedOutput(); err != nil {
			return fmt.Errorf("%s of %s: %w\n%s", strings.Join(c.Args[:2], " "), revision, err, bytes.TrimSpace(output))
		}
		return nil
	}
	if err := do(exec.CommandContext(ctx, "git", "worktree", "add", "--detach", tree, commit)); err != nil {
		return "", "", err
	}
	defer func() { // even if ctx has ended
		if e := do(exec.Command("git", "worktree", "remove", "--force", tree)); err == nil {
			err = e
		}
	}()
	cgo := "CGO_ENABLED=0"
	if scenarios.Build().Cgo {
		cgo = "CGO_ENABLED=1"
	}
	build := exec.CommandContext(ctx, "go", "build", "-buildvcs=false", "-ldflags", "-w -X github.com/lifegraph-os/lgos-sim/scenarios.Commit="+commit, "-o", binary, "./cmd/lgos-sim")
	build.Dir, build.Env = tree, append(gobuild.Env(), cgo)
	return binary, commit, do(build)
}
