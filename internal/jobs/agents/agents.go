// Package agents holds the modules of the built-in agents, whose sources are in its subfolders. The modules are in the
// repository because their bytes enter digests: every build of the simulator must have the same ones.
//
// After changing an agent, or node/agent/guest, run go generate ./internal/jobs/agents.
//
// # Accuracy of the classifiers
//
//   - Ridge regression over the multilingual embedding and hashed words. It gets 84 of 100 right: 41 of 50 in English, and
//     43 of 50 in Russian.
//   - The perceptron chat.classify; agents use it only for English. It gets 49 of 100 right: 30 of 50 in English, and 19 of
//     50 in Russian.
//
// The 100 sentences, in six classes of about equal size, are model-written and model-labelled. They were fixed before the
// 252 training sentences were written, by the same model, so real chat is likely harder. With 100 cases, the 95 % interval
// is about 7 points each way.
//
//	go test -v ./internal/jobs/agents/meaning -run Classification   # -update trains again; then rebuild the agents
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
