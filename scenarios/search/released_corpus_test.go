package search

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestReleasedCorpusOpens is the release guard's test of a corpus, whose reader is not exported. Each snapshot has three runs.
func TestReleasedCorpusOpens(t *testing.T) {
	files, err := filepath.Glob("../../internal/repotest/release/testdata/*/files/corpus/" + indexPattern)
	if err != nil || len(files) == 0 {
		t.Fatalf("no release has stored a corpus (%v)", err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		index, err := parseIndex(text)
		if err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		functionsByRuns := map[int]int{}
		for _, function := range index.Functions {
			functionsByRuns[len(index.reaching(function))]++
		}
		if len(index.Runs) != 3 || functionsByRuns[0] == 0 || functionsByRuns[1] == 0 || functionsByRuns[3] == 0 {
			t.Errorf("%s: want functions that none, one and all of 3 runs reach, got %v of %d runs", file, functionsByRuns, len(index.Runs))
		}
		for _, run := range index.Runs {
			swarm := Swarm{Seed: index.Seed, Generator: index.Generator, Nodes: index.Nodes}
			s, set, _, err := swarm.Make(Recipe{run.Recipe})
			if err == nil {
				_, err = scenarios.NewPlan(s, set)
			}
			if err != nil {
				t.Errorf("%s: recipe %d: %v", file, run.Recipe, err)
			}
		}
	}
}
