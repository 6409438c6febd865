// Command child runs plans for a directed search, which builds it with probes in the node.
package main

import (
	"log"
	"os"
	"runtime/debug"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

func main() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(scenarios.GCPercent)
	}
	replies := os.Stdout
	os.Stdout = os.Stderr // an edit of the node may print
	err := probed.Serve(os.Stdin, replies)
	if err != nil {
		log.Fatal(err)
	}
}
