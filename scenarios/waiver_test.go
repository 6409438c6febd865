package scenarios

import (
	"strings"
	"testing"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// runWithLongerBackoff runs signaling-down against a ground truth that expects a longer back-off than the nodes use, as
// if the protocol had changed.
func runWithLongerBackoff(t *testing.T, waivers ...Waiver) results.Record {
	s, _ := Find("signaling-down")
	s.Waive = append(s.Waive, waivers...)
	b, err := prepare(s, Settings{Seed: 1, Nodes: 16}, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	b.truth.Signals.RedialMin, b.truth.Signals.RedialMax = 30*time.Second, 30*time.Second
	w, err := sim.New(b.config)
	if err != nil {
		t.Fatal(err)
	}
	return b.record(w.Run(), startMeter())
}

func TestWaiverExcusesAConformanceProperty(t *testing.T) {
	const id = "signaling/redial-backoff"
	skipIfWaived(t, id)
	r := runWithLongerBackoff(t, Waiver{Checker: "signaling", Property: "client-lease", Why: "another property"})
	v, _ := r.Verdict("signaling")
	if r.Outcome != results.Fail || !strings.HasPrefix(r.Why, id+": host ") || !strings.Contains(r.Why, "[conformance") {
		t.Fatalf("without a waiver of it: %s: %s", r.Outcome, r.Why)
	}
	if x := v.Violations[0]; x.Property != id || len(x.Hosts) != 2 || x.Want != "15s to 30s" || x.At != v.At || x.Event != v.Event {
		t.Errorf("the violation is %+v", x)
	}
	for _, name := range []string{id, "redial-backoff"} {
		r = runWithLongerBackoff(t, Waiver{Checker: "signaling", Property: name, Why: "a shorter back-off"})
		v, _ = r.Verdict("signaling")
		p, _ := v.Property(id)
		if r.Outcome != results.Pass || len(v.Excused) != 1 || p.Violated == 0 || p.Waived != "a shorter back-off" {
			t.Errorf("with a waiver of %s: %s: %s; %+v", name, r.Outcome, r.Why, p)
		}
		if v.Waived != "" {
			t.Errorf("a waiver of %s also lets the checker be vacuous", name)
		}
	}
}

func TestWaiversOfAShrunkPlanDoNotReadAsFailures(t *testing.T) {
	const stored = "shrunk to what makes durability fail"
	s := Scenario{Waive: []Waiver{{Checker: "compute", Why: stored}, {Checker: "durability", Why: stored}, {Checker: "bounds", Why: "one host"}}}
	for checker, want := range map[string]string{
		"compute":    "the plan was shrunk for another checker",
		"durability": "the plan was shrunk for a failure of this checker",
		"bounds":     "one host",
	} {
		if got := vacuityWaiver(&s, sim.Verdict{Checker: checker, Outcome: sim.Vacuous}); got != want {
			t.Errorf("%s: want %q, got %q", checker, want, got)
		}
	}
}

func TestBadPropertyWaivers(t *testing.T) {
	for _, c := range []struct{ waiver, want string }{
		{"{checker: signaling, property: faithful-forwarding, why: x}", "signaling/faithful-forwarding is a safety property"},
		{"{checker: signaling, property: registration, why: x}", "is a liveness property, a promise to users; only a conformance"},
		{"{checker: signaling, property: redial, why: x}", `no property "redial"; its properties are faithful-forwarding (safety), `},
		{"{checker: bounds, property: signaling/redial-backoff, why: x}", "checker bounds has no property"},
		{"{checker: signals, property: redial-backoff, why: x}", `there is no checker "signals"; the checkers are compatibility, convergence, `},
		{"{checker: signaling, property: redial-backoff}", "must say why"},
	} {
		s, _ := Find("signaling-down")
		s.Waive = make([]Waiver, 1)
		if err := yaml.Unmarshal([]byte(c.waiver), &s.Waive[0]); err != nil {
			t.Fatal(err)
		}
		if _, err := Run(s, Settings{Seed: 1, Nodes: 16}); err == nil || !strings.Contains(err.Error(), "waive[0]: ") || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %s", c.waiver, err, c.want)
		}
	}
}
