//go:build !js && !wasip1

package fleet

import (
	"errors"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/simtest/testdata/user"
)

// TestWorkersNeedTheExtensions sweeps a scenario with its own workload and fault, under a checker of the sweep.
func TestWorkersNeedTheExtensions(t *testing.T) {
	all := user.Extensions(1)
	ofScenario := scenarios.Extensions{Workloads: all.Workloads, Faults: all.Faults}
	s, err := scenarios.LoadWith("../../simtest/testdata/user/notes.yaml", ofScenario)
	if err != nil {
		t.Fatal(err)
	}
	e, o := cluster(t), options(t, 1)
	if err := o.AddBase(s); err != nil {
		t.Fatal(err)
	}
	o.Extensions.Checkers = all.Checkers
	o.Crew = crew(t, Options{Link: e.link})
	end := begin(t.Context(), o)
	for missing, have := range map[string]scenarios.Extensions{"checker uptime": ofScenario, "workload notes, fault reboot": o.Extensions} {
		err := (&Worker{Link: e.link, Extensions: have}).Run(t.Context())
		if !errors.Is(err, ErrRefused) || !strings.Contains(err.Error(), missing) {
			t.Fatalf("a worker without the %s: %v", missing, err)
		}
	}
	if err := (&Worker{Link: e.link, Extensions: all}).Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	if sum := last(t, end); sum.err != nil || sum.Outcome() != results.Fail || sum.Sorts["fail uptime"] != 1 {
		t.Errorf("want a failure of uptime, got %v and %v", sum.err, sum.Sorts)
	}
}
