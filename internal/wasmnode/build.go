// Package wasmnode runs the node of any revision as a simulated process. It compiles the revision to WebAssembly
// (wasip1) and runs it in wazero, with a fixed clock and fixed randomness, so that a run stays deterministic. Released
// builds are embedded, and need neither git nor Go.
package wasmnode

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// Manifest describes a build.
type Manifest struct {
	Commit    string   `json:"commit,omitempty"`    // empty for a source folder or a file
	SHA256    string   `json:"sha256"`              // of the uncompressed module
	Bytes     int      `json:"bytes"`               // likewise
	Protocol  uint8    `json:"protocol"`            // the highest that it speaks
	Schema    uint8    `json:"schema"`              // the highest that it knows
	Settings  []string `json:"settings"`            // the fields of node.Config that it has; it ignores the others
	Toolchain string   `json:"toolchain,omitempty"` // the version of Go that compiled it
	Recipe    string   `json:"recipe,omitempty"`    // the command that compiles it again

	Limits map[string]int `json:"limits,omitempty"` // the tunable limits that it declares, by name
}

// Build is a compiled node. It is safe for concurrent use.
type Build struct {
	Manifest
	Name string // a release, an abbreviated commit or an absolute path

	embedded bool
	byCommit *Build // of a build in Releases: the same module under its abbreviated commit

	read func() ([]byte, error)
	load func() (*module, error)
}

func newBuild(name string, m Manifest, read func() ([]byte, error)) *Build {
	b := &Build{Manifest: m, Name: name, read: read}
	b.load = sync.OnceValues(func() (*module, error) {
		module, err := read()
		if err != nil {
			return nil, err
		}
		return loadModule(module)
	})
	return b
}

// Has reports whether the build knows a field of node.Config.
func (b *Build) Has(setting string) bool { return slices.Contains(b.Settings, setting) }

// Load makes the build ready to run. The first call on a machine translates it to machine code, which takes seconds.
func (b *Build) Load() error {
	_, err := b.load()
	return err
}

// opened holds the result of each Open, by name, hash and current folder, so that all runs of a process use one build even if a branch
// moves or a file changes meanwhile.
var opened sync.Map

// Open returns the build with a name, which is the first of these that exists:
//
//   - a release in Releases, by its name or its commit
//   - a file that ends in .wasm or .wasm.gz
//   - a folder with the sources, if the name is . or .. or starts with ./, ../ or /
//   - a revision of the git repository of the current folder
//
// Files and folders are relative to folder.
func Open(name, folder string) (*Build, error) { return Options{Folder: folder}.Open(name) }

// IsPath reports whether Open takes a name for a file or a folder.
func IsPath(name string) bool {
	first, _, _ := strings.Cut(filepath.ToSlash(name), "/")
	return isModuleFile(name) || first == "." || first == ".." || filepath.IsAbs(name)
}

func isModuleFile(name string) bool {
	return strings.HasSuffix(name, ".wasm") || strings.HasSuffix(name, ".wasm.gz")
}

// find opens a build that is not embedded.
func find(name string) (*Build, error) {
	switch {
	case isModuleFile(name):
		module, err := readModuleFile(name)
		if err != nil {
			return nil, err
		}
		return describeModule(name, "", module)
	case IsPath(name):
		return Compile(name)
	}
	commit, err := resolveRevision(name)
	if err != nil {
		return nil, err
	}
	if b := Released(commit); b != nil {
		return b, nil
	}
	return Compile(commit)
}

// Compile returns the build of a source folder or a git revision, even if that is an embedded release.
func Compile(name string) (*Build, error) {
	s, err := readSource(name)
	if err != nil {
		return nil, err
	}
	if s.commit != "" {
		name = s.commit[:7]
	}
	module, err := s.module(func() {
		Notice(fmt.Sprintf("compiling the node of %s, which takes about half a minute; later runs reuse it", name))
	})
	if err != nil {
		return nil, err
	}
	return describeModule(name, s.commit, module)
}

func readSource(name string) (*source, error) {
	if IsPath(name) {
		return readFolder(name)
	}
	commit, err := resolveRevision(name)
	if err != nil {
		return nil, err
	}
	return readCommit(commit)
}

// describeModule returns the build of a module, which it asks for its versions.
func describeModule(name, commit string, module []byte) (*Build, error) {
	sum := sha256.Sum256(module)
	m := Manifest{Commit: commit, SHA256: hex.EncodeToString(sum[:]), Bytes: len(module), Toolchain: toolchainOf(module)}
	b := newBuild(name, m, func() ([]byte, error) { return module, nil })
	d, err := b.describe()
	if err != nil {
		return nil, err
	}
	b.Protocol, b.Schema, b.Settings = d.Protocol, d.Schema, d.Settings
	b.Limits = b.askLimits()
	return b, nil
}
