package scenarios

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/released"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/results"
)

func TestMainJobHasTheDeployedSpace(t *testing.T) {
	for _, name := range []string{"all-at-once", "deployed"} {
		b, err := prepare(builtin(name), Settings{Seed: 1}, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		sp := b.layout.spaces[0]
		if sp.charter != kernel.Release(wire.Newest).Charter() || b.scenario.Charters[0].Sealed == "" || !b.layout.checkpoints[sp.id] {
			t.Errorf("%s: want a sealed space of the newest charter with checkpoints, got %+v", name, b.scenario.Charters[0])
		}
		beacons, byzantine, compiled := b.truth.Spaces[0].Beacons, 0, 0
		for _, h := range sp.hosts {
			g := b.layout.hosts[h-1].group
			if g.Liar != nil && slices.Contains(beacons, h) {
				byzantine++
			}
			if g.Build == released.Newest().Name {
				compiled++
			}
		}
		if len(beacons) != 4 || byzantine != 1 || compiled == 0 {
			t.Errorf("%s: %d of %d beacons are Byzantine, and %d hosts run the release; want 1 of 4, and some", name, byzantine, len(beacons), compiled)
		}
		const certifying = 30 * time.Second // of docs/lgos/erasure.md
		if due := b.truth.Calm + b.truth.Settle() + certifying + b.truth.Spread(); b.truth.End < due {
			t.Errorf("%s ends at %v, but erased text need not be gone before %v; raise its tail", name, b.truth.End, due)
		}
	}
}

// TestMainJobTakesReleasedOptions covers the options that bring nodes which cannot open two of its spaces.
func TestMainJobTakesReleasedOptions(t *testing.T) {
	options := []Settings{{Nodes: 60, Set: map[string]string{"kernel": "2"}}}
	for _, r := range released.All() {
		options = append(options, Settings{Nodes: 200, Against: r.Name})
	}
	for _, set := range options {
		if why, err := Unmixable(builtin("all-at-once"), set); why != "" || err != nil {
			t.Errorf("set %v, against %q: %s %v", set.Set, set.Against, why, err)
		}
	}
}

func TestMainJobDecidesPromises(t *testing.T) {
	slow.Skip(t)
	o, err := Run(builtin("all-at-once"), Settings{Seed: 1, Nodes: 60})
	if err != nil {
		t.Fatal(err)
	}
	for _, checker := range []string{"finality", "kept", "secret", "gone"} {
		decided := func(v results.Verdict) bool {
			return v.Checker == checker && v.Outcome == results.Pass && len(v.Known) == 0
		}
		if !slices.ContainsFunc(o.Record.Verdicts, decided) {
			t.Errorf("%s must have cases, and pass without known defects", checker)
		}
	}
}
