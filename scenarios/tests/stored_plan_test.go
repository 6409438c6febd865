package tests

import (
	"bytes"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"testing"

	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// Any change of the node's timing gives a plan another run, as another network seed does. So what a stored plan is kept for
// must not rest on the one seed that it stores.
const (
	seedsToShow = 20 // an open fault or an excuse must show at the stored network seed, or at one from 1 to this
	seedsToPass = 3  // a regression plan must pass at the stored network seed, and at all from 1 to this
)

// storedPlan is the plan of a file in testdata, at one network seed.
type storedPlan struct {
	plan        PlanFile
	text        []byte // of the file
	name        string // by which replay finds it
	networkSeed uint64 // 0 for the stored one
}

// readStoredPlan reads a plan, or a scenario, whose plan is that of seed 1.
func readStoredPlan(t *testing.T, file string) storedPlan {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	name := "scenarios/" + filepath.ToSlash(file)
	var plan *PlanFile
	if bytes.Contains(text, []byte("lgos-sim-plan:")) {
		plan, err = ReadPlan(file, text)
	} else {
		name += "@1"
		plan, err = planOfScenarioFile(file)
	}
	if err != nil {
		t.Fatal(err)
	}
	return storedPlan{plan: *plan, text: text, name: name}
}

func planOfScenarioFile(file string) (*PlanFile, error) {
	s, err := Load(file)
	if err != nil {
		return nil, err
	}
	return NewPlan(s, Settings{Seed: 1})
}

// atNetworkSeeds yields the plan as it is stored, and then at the network seeds from 1 to last, as replay --luck runs it.
func (p storedPlan) atNetworkSeeds(last uint64) iter.Seq[storedPlan] {
	return func(yield func(storedPlan) bool) {
		q := p
		for yield(q) && q.networkSeed < last {
			q.networkSeed++
			q.plan = p.plan.WithNetworkSeed(q.networkSeed)
		}
	}
}

func (p storedPlan) run(t *testing.T) *Outcome {
	t.Helper()
	o, err := p.plan.Run(Settings{})
	if err != nil {
		t.Fatalf("%s: %v", p.command(), err)
	}
	return o
}

// command returns what repeats the run, at the root of the module.
func (p storedPlan) command() string {
	if p.networkSeed == 0 {
		return "lgos-sim replay " + p.name
	}
	return fmt.Sprintf("lgos-sim replay %s --luck %d", p.name, p.networkSeed)
}

// TestStoredPlanAtNetworkSeeds checks that the stored seed comes first, and that each seed gives another run, even of a plan
// whose network has no randomness.
func TestStoredPlanAtNetworkSeeds(t *testing.T) {
	stored := readStoredPlan(t, "testdata/line.yaml")
	stored.plan.Scenario.Network.Jitter, stored.plan.Scenario.Network.Loss = 0, 0
	var commands, digests []string
	for p := range stored.atNetworkSeeds(2) {
		commands = append(commands, p.command())
		digests = append(digests, p.run(t).Record.Digest)
	}
	const replay = "lgos-sim replay scenarios/testdata/line.yaml@1"
	if want := []string{replay, replay + " --luck 1", replay + " --luck 2"}; !slices.Equal(commands, want) {
		t.Errorf("want the runs %q, got %q", want, commands)
	}
	if want := stored.run(t).Record.Digest; digests[0] != want {
		t.Errorf("want the stored run first, with the digest %s, got %s", want, digests[0])
	}
	slices.Sort(digests)
	if len(slices.Compact(digests)) != len(commands) {
		t.Errorf("two network seeds gave one run: %q", digests)
	}
}
