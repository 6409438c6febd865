// Build compiles the built-in agents, reproducibly. Run it in the folder above, with go generate. With -o it writes
// the files to another folder. The arguments name the agents; without any, it builds those that have a module.
package main

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"crypto/sha256"
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// toolchain is fixed, because another compiler gives other bytes, and so other digests.
const toolchain = "go1.26.8"

func main() {
	folder := flag.String("o", ".", "the folder to write to")
	flag.Parse()
	names := flag.Args()
	if len(names) == 0 {
		modules, _ := filepath.Glob("*.wasm.gz")
		for _, file := range modules {
			names = append(names, strings.TrimSuffix(file, ".wasm.gz"))
		}
	}
	for _, name := range names {
		if err := build(name, *folder); err != nil {
			log.Fatal(err)
		}
	}
}

func build(name, folder string) error {
	file := filepath.Join(folder, name+".wasm")
	defer os.Remove(file)
	cmd := exec.Command("go", "build", "-buildmode=c-shared", "-trimpath", "-buildvcs=false", "-ldflags=-s -w -buildid=",
		"-o", file, "./"+name)
	cmd.Env = append(os.Environ(), "GOOS=wasip1", "GOARCH=wasm", "CGO_ENABLED=0", "GOTOOLCHAIN="+toolchain,
		"GOFLAGS=-mod=readonly", "GOWASM=", "GOEXPERIMENT=")
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("building the agent %s: %w\n%s", name, err, out)
	}
	module, err := os.ReadFile(file)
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
		return fmt.Errorf("compressing the agent %s failed", name)
	}
	return os.WriteFile(file+".gz", packed.Bytes(), 0o644)
}
