// Command snapshot prints the exported Go API of the module in a folder. scripts/snapshot-release.sh runs it.
package main

import (
	"log"
	"os"

	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/api"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: snapshot FOLDER")
	}
	m, err := api.Load(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	if _, err := os.Stdout.Write(m.Snapshot()); err != nil {
		log.Fatal(err)
	}
}
