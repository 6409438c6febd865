// Command describe prints the node.json of a page: the hash of the file that its argument names, which must be this checkout's
// node.wasm.gz, and what a launcher needs to know of that node.
package main

import (
	"crypto/sha256"
	"encoding/json"
	"log"
	"os"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: describe node.wasm.gz")
	}
	file, err := os.ReadFile(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	err = json.NewEncoder(os.Stdout).Encode(setup.ThisRelease(sha256.Sum256(file)))
	if err != nil {
		log.Fatal(err)
	}
}
