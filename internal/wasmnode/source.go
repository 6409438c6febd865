package wasmnode

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/source/gitrepo"
)

const (
	modulePath = "github.com/lifegraph-os/lgos-sim"
	abiDir     = "internal/wasmnode/abi"
	guestDir   = "internal/wasmnode/guest"
)

// sourceRoots are the files and folders from which a node is compiled. A revision may lack the last three.
var sourceRoots = []string{"go.mod", "go.sum", "node", "internal/fold", abiDir, guestDir}

// source holds the files from which a node is compiled, by their path in the repository.
type source struct {
	commit string // empty for a folder
	files  map[string][]byte
}

// browserDir holds the driver for a browser, with its npm packages. No node is compiled from it.
const browserDir = "node/browser"

func isSourceFile(path string) bool {
	return filepath.IsLocal(path) && !strings.HasSuffix(path, "_test.go") && !strings.HasPrefix(path, browserDir+"/") &&
		!slices.Contains(strings.Split(path, "/"), "testdata")
}

func (s *source) check() error {
	if s.files["node/node.go"] == nil || !bytes.Contains(s.files["go.mod"], []byte("module "+modulePath)) {
		return errors.New("it does not hold the sources of lgos-sim, with go.mod and the folder node")
	}
	return nil
}

// addFiles adds the source files of a tree below some roots, under a prefix. It passes over roots that do not exist.
func (s *source) addFiles(tree fs.FS, prefix string, roots ...string) error {
	for _, root := range roots {
		err := fs.WalkDir(tree, root, func(path string, d fs.DirEntry, err error) error {
			if path == browserDir {
				return fs.SkipDir
			}
			if err == nil && d.Type().IsRegular() && isSourceFile(path) {
				s.files[prefix+path], err = fs.ReadFile(tree, path)
			}
			return err
		})
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// readFolder reads a working tree, with its uncommitted changes.
func readFolder(folder string) (*source, error) {
	if _, err := os.Stat(folder); err != nil {
		return nil, err
	}
	s := &source{files: map[string][]byte{}}
	if err := s.addFiles(os.DirFS(folder), "", sourceRoots...); err != nil {
		return nil, err
	}
	return s, s.check()
}

// resolveRevision returns the commit that a revision names in the repository of the current folder.
func resolveRevision(revision string) (string, error) {
	var names []string
	for _, b := range Releases() {
		names = append(names, b.Name)
	}
	choices := fmt.Sprintf("name a release (%s), a git revision, a source folder such as ./ or a .wasm file", strings.Join(names, ", "))
	if _, err := git("", "rev-parse", "--git-dir"); err != nil {
		return "", fmt.Errorf("a revision needs git and a clone of lgos-sim as the current folder (%v); %s", err, choices)
	}
	commit, err := git("", "rev-parse", "--verify", "--quiet", "--end-of-options", revision+"^{commit}")
	if err != nil {
		return "", fmt.Errorf("this repository has no such revision (if it is shallow, run git fetch --unshallow); %s", choices)
	}
	return strings.TrimSpace(string(commit)), nil
}

// readCommit reads a commit from git's store, and leaves the working tree alone.
func readCommit(commit string) (*source, error) {
	up, err := git("", "rev-parse", "--show-cdup")
	if err != nil {
		return nil, err
	}
	top := strings.TrimSpace(string(up))
	roots, err := git(top, append([]string{"ls-tree", "--name-only", commit, "--"}, sourceRoots...)...)
	if err != nil {
		return nil, err
	}
	s := &source{commit: commit, files: map[string][]byte{}}
	if len(roots) == 0 {
		return nil, s.check()
	}
	archive, err := git(top, append([]string{"archive", "--format=tar", commit, "--"}, strings.Fields(string(roots))...)...)
	if err != nil {
		return nil, err
	}
	for r := tar.NewReader(bytes.NewReader(archive)); ; {
		h, err := r.Next()
		if err == io.EOF {
			return s, s.check()
		}
		if err == nil && h.Typeflag == tar.TypeReg && isSourceFile(h.Name) {
			s.files[h.Name], err = io.ReadAll(r)
		}
		if err != nil {
			return nil, fmt.Errorf("reading the output of git archive: %w", err)
		}
	}
}

func git(folder string, args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	cmd := gitrepo.Command(context.Background(), folder, args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if line, _, _ := strings.Cut(stderr.String(), "\n"); err != nil && line != "" {
		err = errors.New(line)
	}
	return out, err
}
