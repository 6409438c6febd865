package bench

import (
	"archive/tar"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/source/gitrepo"
	"github.com/lifegraph-os/lgos-sim/internal/source/gobuild"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// BuildRevision builds the command at a git revision or a release into dir, with cgo if this build has it, and returns the
// binary and the commit. It only reads git's store, so the repository and its index stay as they are, even in a hook.
func BuildRevision(ctx context.Context, revision, dir string) (binary, commit string, err error) {
	commit, err = gitrepo.Resolve(ctx, "", revision)
	if err != nil {
		return "", "", fmt.Errorf("%s is neither a file nor a revision here: %w", revision, err)
	}
	tree, err := os.MkdirTemp(dir, "tree-")
	if err != nil {
		return "", "", err
	}
	defer os.RemoveAll(tree)
	err = exportCommit(ctx, commit, tree)
	if err != nil {
		return "", "", fmt.Errorf("git archive of %s: %w", revision, err)
	}
	cgo := "CGO_ENABLED=0"
	if scenarios.Build().Cgo {
		cgo = "CGO_ENABLED=1"
	}
	binary, err = filepath.Abs(filepath.Join(dir, "lgos-sim-"+commit[:7]))
	if err != nil {
		return "", "", err
	}
	build := exec.CommandContext(ctx, "go", "build", "-buildvcs=false", "-ldflags", "-w -X github.com/lifegraph-os/lgos-sim/scenarios.Commit="+commit, "-o", binary, "./cmd/lgos-sim")
	build.Dir, build.Env = tree, append(gobuild.Env(), cgo)
	output, err := build.CombinedOutput()
	if err != nil {
		return "", "", fmt.Errorf("go build of %s: %w\n%s", revision, err, bytes.TrimSpace(output))
	}
	return binary, commit, nil
}

// exportCommit writes all files of a commit into a folder.
func exportCommit(ctx context.Context, commit, dir string) error {
	top, err := gitrepo.Command(ctx, "", "rev-parse", "--show-cdup").Output() // git archive takes only what is below its working folder
	if err != nil {
		return err
	}
	var stderr bytes.Buffer
	git := gitrepo.Command(ctx, strings.TrimSpace(string(top)), "archive", "--format=tar", commit)
	git.Stderr = &stderr
	archive, err := git.StdoutPipe()
	if err != nil {
		return err
	}
	err = git.Start()
	if err != nil {
		return err
	}
	unpacked := unpack(tar.NewReader(archive), dir)
	_, drained := io.Copy(io.Discard, archive) // or git would wait to write the rest
	err = git.Wait()
	if err != nil {
		return fmt.Errorf("%w\n%s", err, bytes.TrimSpace(stderr.Bytes()))
	}
	return cmp.Or(unpacked, drained)
}

// unpack extracts an archive, and writes nothing outside dir.
func unpack(archive *tar.Reader, dir string) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()
	for {
		h, err := archive.Next()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
		switch h.Typeflag {
		case tar.TypeDir:
			err = root.MkdirAll(filepath.Clean(h.Name), 0o755)
		case tar.TypeSymlink:
			err = root.Symlink(h.Linkname, h.Name)
		case tar.TypeReg:
			err = unpackFile(root, h, archive)
		}
		if err != nil {
			return err
		}
	}
}

func unpackFile(root *os.Root, h *tar.Header, content io.Reader) error {
	file, err := root.OpenFile(h.Name, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, h.FileInfo().Mode().Perm())
	if err != nil {
		return err
	}
	_, err = io.Copy(file, content)
	return errors.Join(err, file.Close())
}
