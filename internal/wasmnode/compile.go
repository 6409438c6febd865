package wasmnode

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/source/gitrepo"
)

// adapter holds the sources that make a module of a revision that has none of its own.
//
//go:embed abi/coder.go abi/vocabulary.go abi/messages.go abi/first.go guest
var adapter embed.FS

// hostPackages are the standard packages whose work a compiled node leaves to the host. Each has a replacement below
// guestDir.
var hostPackages = []string{"ed25519", "sha256"}

// cacheFolder returns a folder in the user's cache, or "" if there is none.
func cacheFolder(name string) string {
	folder, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(folder, "lgos-sim", name)
}

// module compiles the source, or finds it in the cache, whose key is the hash of all that is compiled. It calls
// compiling before the Go compiler runs.
func (s *source) module(compiling func()) ([]byte, error) {
	args := []string{"build", "-buildmode=c-shared", "-trimpath", "-buildvcs=false", "-ldflags=-s -w -buildid="}
	if s.files[guestDir+"/main.go"] == nil {
		args = append(args, "-tags=lgos_first")
		if err := s.addFiles(adapter, "internal/wasmnode/", "."); err != nil {
			return nil, err
		}
	}
	s.redirectImports()
	folder := cacheFolder("nodes")
	if folder == "" {
		compiling()
		return s.compile(args)
	}
	cached := filepath.Join(folder, s.key(args)+".wasm")
	if module, ok := readCached(cached); ok {
		return module, nil
	}
	compiling()
	module, err := s.compile(args)
	if err == nil {
		writeCached(cached, module)
	}
	return module, err
}

// redirectImports is the only change to a revision's code.
func (s *source) redirectImports() {
	for path, text := range s.files {
		if !strings.HasPrefix(path, "node/") || !strings.HasSuffix(path, ".go") {
			continue
		}
		for _, name := range hostPackages {
			text = bytes.Replace(text, fmt.Appendf(nil, `"crypto/%s"`, name), fmt.Appendf(nil, `"%s/%s/%s"`, modulePath, guestDir, name), 1)
		}
		s.files[path] = text
	}
}

func (s *source) key(args []string) string {
	h := sha256.New()
	fmt.Fprintf(h, "%q %q\n", args, os.Getenv("GOTOOLCHAIN"))
	for _, path := range slices.Sorted(maps.Keys(s.files)) {
		fmt.Fprintf(h, "%q %x\n", path, sha256.Sum256(s.files[path]))
	}
	return fmt.Sprintf("%x", h.Sum(nil)[:16])
}

// compile runs the Go compiler on a copy of the files.
func (s *source) compile(args []string) ([]byte, error) {
	folder, err := os.MkdirTemp("", "lgos-sim-node-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(folder)
	for path, text := range s.files {
		file := filepath.Join(folder, filepath.FromSlash(path))
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, text, 0o644)); err != nil {
			return nil, err
		}
	}
	cmd := exec.Command("go", slices.Concat(args, []string{"-o", "node.wasm", "./" + guestDir})...)
	cmd.Dir = folder
	cmd.Env = append(gitrepo.Env(), "GOOS=wasip1", "GOARCH=wasm", "CGO_ENABLED=0", "GOFLAGS=-mod=readonly", "GOWASM=", "GOEXPERIMENT=", "GOWORK=off")
	switch out, err := cmd.CombinedOutput(); {
	case errors.Is(err, exec.ErrNotFound):
		return nil, errors.New("compiling a node needs Go on the PATH; install it, or name a release or a .wasm file")
	case err != nil:
		return nil, fmt.Errorf("its node does not compile for wasip1 (revisions before v0.1 may not): %v\n%s", err, bytes.TrimSpace(out))
	}
	return os.ReadFile(filepath.Join(folder, "node.wasm"))
}
