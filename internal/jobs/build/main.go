// Build compiles the built-in agents and the parsers, reproducibly. Run it in their folder, with go generate. The arguments
// name the modules; without any, it builds those that exist. With -check it writes nothing, and fails if a module differs from
// its sources.
package main

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// toolchain is fixed, because another compiler gives other bytes, and so other digests.
const toolchain = "go1.27.5"

const suffix = ".wasm.gz"

func main() {
	log.SetFlags(0)
	checkOnly := flag.Bool("check", false, "compare the modules with their sources")
	flag.Parse()
	names := flag.Args()
	if len(names) == 0 {
		modules, _ := filepath.Glob("*" + suffix)
		for _, file := range modules {
			names = append(names, strings.TrimSuffix(file, suffix))
		}
	}
	if len(names) == 0 {
		log.Fatal("this folder has no modules; name those to build")
	}
	action := update
	if *checkOnly {
		action = check
	}
	var errs []error
	for _, name := range names {
		errs = append(errs, action(name))
	}
	if err := errors.Join(errs...); err != nil {
		log.Fatal(err)
	}
}

// compile builds the module whose sources are in the folder of that name.
func compile(name string) ([]byte, error) {
	folder, err := os.MkdirTemp("", "lgos-module-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(folder)
	file := filepath.Join(folder, name+".wasm")
	cmd := exec.Command("go", "build", "-buildmode=c-shared", "-trimpath", "-buildvcs=false", "-ldflags=-s -w -buildid=",
		"-o", file, "./"+name)
	cmd.Env = append(os.Environ(), "GOOS=wasip1", "GOARCH=wasm", "CGO_ENABLED=0", "GOTOOLCHAIN="+toolchain,
		"GOFLAGS=-mod=readonly", "GOWASM=", "GOEXPERIMENT=")
	if out, err := cmd.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("building the module %s: %w\n%s", name, err, out)
	}
	return os.ReadFile(file)
}

// update writes a module's file. The header has the hash, so that reading it needs no decompression.
func update(name string) error {
	module, err := compile(name)
	if err != nil {
		return err
	}
	var packed bytes.Buffer
	z, err := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	if err != nil {
		return err
	}
	sum := sha256.Sum256(module)
	z.Extra = sum[:]
	if _, err = z.Write(module); cmp.Or(err, z.Close()) != nil {
		return fmt.Errorf("compressing the module %s failed", name)
	}
	return os.WriteFile(name+suffix, packed.Bytes(), 0o644)
}

// check compares a module's file with what its sources compile to.
func check(name string) error {
	want, err := compile(name)
	if err != nil {
		return err
	}
	file, err := filepath.Abs(name + suffix)
	if err != nil {
		return err
	}
	got, err := unpack(file)
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	if !bytes.Equal(got, want) {
		return fmt.Errorf("%s differs from its sources: run go generate in its folder", file)
	}
	return nil
}

func unpack(file string) ([]byte, error) {
	packed, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	z, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(z)
}
