package tests

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/results"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestContestsInvalidateAWriteOfEachCRDT(t *testing.T) {
	s, err := Load("testdata/contested-values.yaml")
	if err != nil {
		t.Fatal(err)
	}
	o, err := Run(s, Settings{Seed: 1, Device: "cpu"})
	if err != nil {
		t.Fatal(err)
	}
	if o.Record.Outcome != results.Pass {
		t.Fatalf("%s: %s", o.Record.Outcome, o.Record.Why)
	}
	want := fmt.Sprintf(" %d invalidated operations", len(crdt.Types()))
	i := slices.IndexFunc(o.Record.Verdicts, func(v results.Verdict) bool { return v.Checker == "agreement" })
	if got := o.Record.Verdicts[i].Why; !strings.Contains(got, want) {
		t.Errorf("got %q, want%s, one for each CRDT", got, want)
	}
}
