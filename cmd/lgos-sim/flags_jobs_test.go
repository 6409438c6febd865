//go:build !lean

package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestCommandsWithSeveralRunsTakeJobs fails for a new command until it takes --jobs or is listed here.
func TestCommandsWithSeveralRunsTakeJobs(t *testing.T) {
	atMostOneRun := strings.Fields("list describe trace query show view new check schema compile ingest verify trend devices models " +
		"version gpu-worker live beacon backup restore publish help completion")
	timeNoRuns := []string{"bench", "bench crdt", "bench gpu"}
	eachCommand(func(name string, cmd *cobra.Command) {
		exempt := slices.Contains(atMostOneRun, strings.Fields(name)[0]) || slices.Contains(timeNoRuns, name)
		jobs := cmd.Flags().Lookup("jobs")
		if !exempt && (jobs == nil || jobs.Shorthand != "j") {
			t.Errorf("%s takes no --jobs and -j", name)
		}
	})
}

func TestJobsChangeNoOutput(t *testing.T) {
	enterFolder(t, map[string]string{"s.yaml": tinyScenario, "t.yaml": tinyScenario + "network: {jitter: 20%}\n"})
	cpuTime := regexp.MustCompile(`(?m)^CPU time.*\n| +`)
	for _, line := range slow.Cases(t, 5, []string{
		"replay t.yaml@1 --luck 1..3",
		"bench gossip --repeat 2 " + smallBenchmarks["gossip"],
		"bench tasks " + smallBenchmarks["tasks"] + " --repeat 3",
		"bench scale " + smallBenchmarks["scale"],
		"twice s.yaml t.yaml",
	}) {
		alone := cpuTime.ReplaceAllString(must(t, strings.Fields(line)...), "")
		together := cpuTime.ReplaceAllString(must(t, strings.Fields(line+" -j3")...), "")
		if alone != together {
			t.Errorf("lgos-sim %s:\n%s\nwith -j3:\n%s", line, alone, together)
		}
		if code, _, errs := command(t, strings.Fields(line+" --jobs -1")...); code != exitUsage || !strings.Contains(errs, "--jobs -1 is negative") {
			t.Errorf("lgos-sim %s --jobs -1: exit %d: %s", line, code, errs)
		}
	}
}
