// Command reach makes runs of one theme or built-in scenario, for a build that measures coverage:
//
//	reach theme|scenario NAME RUNS
package main

import (
	"fmt"
	"log"
	"os"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/internal/run/priority"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func main() {
	if len(os.Args) != 4 {
		log.Fatal("usage: reach theme|scenario NAME RUNS")
	}
	kind, name := os.Args[1], os.Args[2]
	runs, err := strconv.ParseUint(os.Args[3], 10, 64)
	if err != nil {
		log.Fatal(err)
	}
	for seed := uint64(1); seed <= runs; seed++ {
		set := scenarios.Settings{Seed: seed, NoHashes: true, Brief: true}
		var s scenarios.Scenario
		if kind == "theme" {
			s, _ = generate.Focused(generate.Stream{Rand: sim.Seed(seed).Stream(name)}, generate.NewestVersion, name)
		} else {
			s, _ = scenarios.Find(name)
			set.Nodes, _ = priority.TestSize(priority.BuiltIn(), name)
		}
		o, err := scenarios.Run(s, set)
		if err != nil {
			log.Fatalf("seed %d: %v", seed, err)
		}
		if grade := o.Record.Grade(); grade.Outcome != results.Pass {
			fmt.Printf("seed %d: %s: %s\n", seed, grade.Outcome, grade.Why)
		}
	}
}
