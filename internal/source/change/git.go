package change

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/lifegraph-os/lgos-sim/internal/source/gitrepo"
)

// Since returns the change to the files in the module's folder, whether git tracks them or not. It begins at the merge base of HEAD
// and a revision, so that commits which only the revision has do not count. It reads only git's objects, and so leaves the index alone.
func Since(ctx context.Context, root, revision string) (*Change, error) {
	commit, err := gitrepo.ForkPoint(ctx, root, revision)
	if err != nil {
		return nil, fmt.Errorf("%s is not a revision of a git repository in %s: %w", revision, root, err)
	}
	before, err := readNode(commitTree{ctx, root, commit})
	if err != nil {
		return nil, err
	}
	after, err := Read(root)
	if err != nil {
		return nil, err
	}
	c, err := Between(before, after)
	switch {
	case err != nil || len(c.Lines) > 0:
		return c, err
	case len(c.Unaimed) > 0:
		return nil, fmt.Errorf("the search cannot aim at what has changed since %s, so only an undirected one can test it: %s", revision, c.UnaimedText())
	}
	return nil, fmt.Errorf("%w since %s", ErrNone, revision)
}

// commitTree is the module as a commit has it.
type commitTree struct {
	ctx          context.Context
	root, commit string
}

func (t commitTree) read(top string, wanted func(string) bool) (Sources, error) {
	listed, err := git(t.ctx, t.root, "ls-tree", t.commit, "--", top)
	if err != nil || len(listed) == 0 {
		return nil, err
	}
	out, err := git(t.ctx, t.root, "archive", "--format=tar", t.commit, "--", top)
	if err != nil {
		return nil, err
	}
	sources := Sources{}
	for archive := tar.NewReader(bytes.NewReader(out)); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return sources, nil
		}
		if err == nil && header.Typeflag == tar.TypeReg && wanted(header.Name) {
			sources[header.Name], err = io.ReadAll(archive)
		}
		if err != nil {
			return nil, fmt.Errorf("git archive %s: %w", t.commit, err)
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
