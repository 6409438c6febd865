package tests

import (
	"bytes"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestLossIsMarkedWhereItHappened has a write whose three holders, of v0.6, restart one after another, and cannot apply it again.
func TestLossIsMarkedWhereItHappened(t *testing.T) {
	const file = "explain/testdata/v0.6/ancestors-evicted-after-a-receipt.yaml"
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := ReadPlan(file, text)
	if err != nil {
		t.Fatal(err)
	}
	o, err := plan.Run(Settings{})
	if err != nil {
		t.Fatal(err)
	}
	r := &o.Record
	var lastCrash results.Seconds
	for _, f := range r.Faults {
		if f.Kind == "tab-crash" {
			lastCrash = max(lastCrash, f.Begin)
		}
	}
	convergence, _ := r.Verdict("convergence")
	if len(convergence.Known) != 1 {
		t.Fatalf("want one known defect, got %+v", convergence)
	}
	v := convergence.Known[0].First
	if v.At != lastCrash || !strings.HasPrefix(v.Event, time.Duration(lastCrash).String()+"/") {
		t.Errorf("the loss is marked at %v, event %s; want the last crash, at %v", v.At, v.Event, lastCrash)
	}
	if d, _ := r.Delay("time to converge"); d.Open != 3 {
		t.Errorf("want 3 hosts that never converge, got %+v", d)
	}
	var page bytes.Buffer
	if err := results.WriteBatchReport(&page, []*results.Record{r}, results.Decide(r.Result())); err != nil {
		t.Fatal(err)
	}
	if want := "1 acknowledged write was lost at " + results.Span(lastCrash); !strings.Contains(page.String(), want) {
		t.Errorf("the report does not say %q", want)
	}
	if x := r.Requests.Slowest[0]; x.Kind == "" || x.Request == 0 || x.Host == 0 {
		t.Errorf("the slowest request is not named: %+v", x)
	}
}
