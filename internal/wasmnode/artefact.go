package wasmnode

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
)

// MaxModuleBytes limits a module, compressed or not.
const MaxModuleBytes = 128 << 20

// releaseFiles has NAME.wasm.gz and its manifest NAME.json for each release, such as v0.1.
//
//go:embed releases
var releaseFiles embed.FS

// Releases returns the embedded builds, by name.
var Releases = sync.OnceValue(func() (all []*Build) {
	manifests, _ := fs.Glob(releaseFiles, "releases/*.json")
	for _, file := range manifests {
		var m Manifest
		text, err := releaseFiles.ReadFile(file)
		if err = cmp.Or(err, json.Unmarshal(text, &m)); err != nil {
			panic(fmt.Sprintf("%s: %v", file, err))
		}
		stem := strings.TrimSuffix(file, ".json")
		b := newBuild(path.Base(stem), m, func() ([]byte, error) { return readRelease(stem+".wasm.gz", m) })
		b.embedded = true
		byCommit := *b
		byCommit.Name = m.Commit[:7]
		b.byCommit = &byCommit
		all = append(all, b)
	}
	return all
})

// Released returns the embedded build that a release's name or at least seven digits of its commit refer to, or nil. A
// build that is found by its commit is also named by it, so that a record repeats the name that its user wrote.
func Released(name string) *Build {
	for _, b := range Releases() {
		switch {
		case name == b.Name:
			return b
		case len(name) >= 7 && strings.HasPrefix(b.Commit, name):
			return b.byCommit
		}
	}
	return nil
}

func readRelease(file string, m Manifest) ([]byte, error) {
	stored, err := releaseFiles.ReadFile(file)
	if err != nil {
		return nil, err
	}
	module, err := unpack(stored)
	if sum := sha256.Sum256(module); err == nil && hex.EncodeToString(sum[:]) != m.SHA256 {
		err = fmt.Errorf("%s does not have the hash in its manifest", file)
	}
	return module, err
}

func readModuleFile(file string) ([]byte, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	stored, err := readLimited(f)
	if err != nil {
		return nil, err
	}
	return unpack(stored)
}

// unpack returns a module, which may be compressed with gzip.
func unpack(stored []byte) (module []byte, err error) {
	module = stored
	if z, err := gzip.NewReader(bytes.NewReader(stored)); err == nil {
		if module, err = readLimited(z); err != nil {
			return nil, fmt.Errorf("cannot decompress it: %w", err)
		}
	}
	if !bytes.HasPrefix(module, []byte("\x00asm")) {
		return nil, errors.New("it is not a WebAssembly module; make one with lgos-sim compile")
	}
	return module, nil
}

func readLimited(r io.Reader) ([]byte, error) {
	b, err := bounded.Read("", r, bounded.Limit{Bytes: MaxModuleBytes})
	if _, tooLarge := errors.AsType[*bounded.TooLarge](err); tooLarge {
		return nil, fmt.Errorf("it is over the limit of %d MiB", MaxModuleBytes>>20)
	}
	return b, err
}

// goVersion matches the entry for the language in the producers section, with which Go's linker ends a module.
var goVersion = regexp.MustCompile(`\x02Go.(go[0-9][0-9a-z.]*)`)

func toolchainOf(module []byte) string {
	if m := goVersion.FindSubmatch(module[max(0, len(module)-256):]); m != nil {
		return string(m[1])
	}
	return ""
}

// Save writes the module to a file that ends in .wasm or .wasm.gz, and its manifest to a .json file beside it, whose name
// it returns.
func (b *Build) Save(file string) (manifestFile string, err error) {
	if !isModuleFile(file) {
		return "", fmt.Errorf("%s: the name must end in .wasm or .wasm.gz", file)
	}
	module, err := b.read()
	if err != nil {
		return "", err
	}
	stem, compress := strings.CutSuffix(file, ".gz")
	if compress {
		var packed bytes.Buffer
		z, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression) // the level is valid
		if _, err := z.Write(module); cmp.Or(err, z.Close()) != nil {
			return "", fmt.Errorf("%s: compression failed", file)
		}
		module = packed.Bytes()
	}
	m := b.Manifest
	if m.Commit != "" {
		m.Recipe = fmt.Sprintf("GOTOOLCHAIN=%s lgos-sim compile %s", m.Toolchain, m.Commit)
	}
	text, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return "", err
	}
	manifestFile = strings.TrimSuffix(stem, ".wasm") + ".json"
	if err := os.WriteFile(file, module, 0o644); err != nil {
		return "", err
	}
	return manifestFile, os.WriteFile(manifestFile, append(text, '\n'), 0o644)
}
