//go:build !js && !wasip1

package ci

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/simtest/testdata/user"
)

func TestAFindingKeepsItsExtensions(t *testing.T) {
	const file = "../../scenarios/simtest/testdata/user/notes.yaml"
	s, err := scenarios.LoadWith(file, user.Extensions(1))
	if err != nil {
		t.Fatal(err)
	}
	r, err := Run(Options{Commit: "0123456", Runs: 1, Nodes: 4, Own: true, Out: t.TempDir(), Scenarios: []Source{{Arg: file, Scenario: s}}})
	if err != nil {
		t.Fatal(err)
	}
	if len(r.Finds) != 1 || r.Finds[0].Shrunk == nil || !strings.Contains(r.Finds[0].Story, "uptime") {
		t.Errorf("want one shrunk and explained failure of uptime, got %+v", r.Finds)
	}
}
