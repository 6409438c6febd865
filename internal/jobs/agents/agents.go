// Package agents holds the modules of the built-in agents, whose sources are in its subfolders. The modules are in the
// repository because their bytes enter digests: every build of the simulator must have the same ones.
package agents

import (
	"compress/gzip"
	"embed"
	"io"
	"strings"
)

//go:generate go run ../build

//go:embed *.wasm.gz
var files embed.FS

// Names lists the built-in agents.
func Names() (names []string) {
	entries, _ := files.ReadDir(".")
	for _, e := range entries {
		names = append(names, strings.TrimSuffix(e.Name(), ".wasm.gz"))
	}
	return names
}

// Hash returns the SHA-256 of a built-in agent's module. It is the extra field of the file's gzip header, so a run
// without agents decompresses nothing.
func Hash(name string) [32]byte { return [32]byte(open(name).Extra) }

// Module returns the module of a built-in agent.
func Module(name string) []byte {
	b, err := io.ReadAll(open(name))
	if err != nil {
		panic(err)
	}
	return b
}

func open(name string) *gzip.Reader {
	file, err := files.Open(name + ".wasm.gz") // an embedded file needs no Close
	if err != nil {
		panic(err)
	}
	r, err := gzip.NewReader(file)
	if err != nil {
		panic(err)
	}
	return r
}
