package change

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/lifegraph-os/lgos-sim/internal/gitrepo"
)

// Since returns the change from a git revision to the files in the module's folder, whether git tracks them or not. It reads
// only git's objects, and so leaves the index alone.
func Since(ctx context.Context, root, revision string) (*Change, error) {
	before, err := readRevision(ctx, root, revision)
	if err != nil {
		return nil, err
	}
	after, err := Read(os.DirFS(root))
	if err != nil {
		return nil, err
	}
	c, err := Between(before, after)
	if err == nil && len(c.Lines) == 0 {
		return nil, fmt.Errorf("%w since %s", ErrNone, revision)
	}
	return c, err
}

// Commit returns the hash of the commit that a revision or a release names.
func Commit(ctx context.Context, root, revision string) (string, error) {
	commit, err := gitrepo.Resolve(ctx, root, revision)
	if err != nil {
		return "", fmt.Errorf("%s is not a revision of a git repository in %s: %w", revision, root, err)
	}
	return commit, nil
}

// readRevision returns the sources of the node in a revision.
func readRevision(ctx context.Context, root, revision string) (Sources, error) {
	commit, err := Commit(ctx, root, revision)
	if err != nil {
		return nil, err
	}
	out, err := git(ctx, root, "archive", "--format=tar", commit, nodeFolder)
	if err != nil {
		return nil, err
	}
	sources := Sources{}
	for archive := tar.NewReader(bytes.NewReader(out)); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return sources, nil
		}
		if err == nil && IsSimulated(header.Name) {
			sources[header.Name], err = io.ReadAll(archive)
		}
		if err != nil {
			return nil, fmt.Errorf("git archive %s: %w", revision, err)
		}
	}
}

func git(ctx context.Context, root string, args ...string) ([]byte, error) {
	cmd := gitrepo.Command(ctx, root, args...)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("git %s: %w: %s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return out, nil
}
