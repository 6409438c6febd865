package results

import (
	"reflect"
	"strings"
	"testing"
)

// withProperties is a run in which one property failed and another was violated under a waiver.
func withProperties() *Record {
	r := sample()
	v := &r.Verdicts[3]
	v.Outcome, v.At, v.Why = Fail, s(36), "delivery/in-time: operation 9f31a2 reached host 17 late (want by 30s, got 36s)"
	v.Properties = []Property{
		{ID: "delivery/in-time", Class: Liveness, Statement: "Operations arrive by their deadline.", Checked: 1200, Violated: 1,
			Skipped: []Skip{{"fault open", 4}, {"host down", 3}}},
		{ID: "delivery/round-robin", Class: Conformance, Statement: "Neighbours take turns.", Checked: 9, Violated: 2, Waived: "random order"},
	}
	v.Violations = []Violation{{Property: "delivery/in-time", What: "operation 9f31a2 reached host 17 late", Want: "by 30s", Got: "36s",
		At: s(36), Hosts: []int{17, 3}, Ops: []string{strings.Repeat("9f", 32)}, Symptom: Late, Deadline: s(30)}}
	v.Excused = []Violation{{Property: "delivery/round-robin", What: "host 4 skipped host 5", At: s(2), Hosts: []int{4, 5}}}
	r.Outcome, r.Why = Fail, v.Why
	return r
}

func TestPropertiesAreReadStrictly(t *testing.T) {
	b, err := withProperties().JSON()
	if err != nil {
		t.Fatal(err)
	}
	if got, err := Parse(FileName, b); err != nil || !reflect.DeepEqual(got, withProperties()) {
		t.Fatalf("the record came back changed (%v)", err)
	}
	for _, c := range []struct{ old, new, want string }{
		{`"class": "liveness"`, `"class": "fairness"`, `verdicts[3].properties[0].class: "fairness" is not a class`},
		{`"symptom": "late"`, `"symptom": "slow"`, `verdicts[3].violations[0].symptom: "slow" is not a symptom`},
		{`"property": "delivery/in-time"`, `"property": "delivery/x"`, `verdicts[3].violations[0].property: "delivery/x" is not among`},
		{`"property": "delivery/round-robin"`, `"property": "delivery/x"`, `verdicts[3].excused[0].property`},
		{`"9f9f`, `"9f`, `verdicts[3].violations[0].ops[0]: `},
	} {
		_, err := Parse(FileName, []byte(strings.Replace(string(b), c.old, c.new, 1)))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %s", c.new, err, c.want)
		}
	}
}

func TestLayout1StillOpens(t *testing.T) {
	b, err := sample().JSON()
	if err != nil {
		t.Fatal(err)
	}
	want := sample()
	want.Schema = 1
	got, err := Parse(FileName, []byte(strings.Replace(string(b), `"schema": 2,`, `"schema": 1,`, 1)))
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("the record came back changed (%v)", err)
	}
}

func TestAttribute(t *testing.T) {
	for why, want := range map[string]string{
		"bounds/timers: too many": "bounds/timers: too many",
		"too many":                "bounds: too many",
		"bounds were exceeded":    "bounds: bounds were exceeded",
	} {
		if got := Attribute("bounds", why); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestReportShowsProperties(t *testing.T) {
	text := report(t, withProperties())
	for _, want := range []string{
		"<strong>delivery/in-time</strong>", `<p class="message">operation 9f31a2 reached host 17 late (want by 30s, got 36s)</p>`,
		"Operations arrive by their deadline.", "1,200 checked, 1 violated, 7 skipped (fault open: 4; host down: 3)",
		"9 checked, 2 violated, waived", "delivery/round-robin: 2 violations excused (random order); first: host 4 skipped host 5",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the report lacks %q", want)
		}
	}
	if n := strings.Count(text, `class="problem `); n != 1 {
		t.Errorf("%d problems are listed, want 1", n)
	}
}

func TestJUnitShowsExcusedViolations(t *testing.T) {
	r := withProperties()
	r.Outcome, r.Verdicts[3].Outcome, r.Verdicts[3].Violations = Pass, Pass, nil
	if c := SuiteOf(r).Cases[3]; c.Outcome != Pass || !strings.Contains(c.Why, "2 violations excused (random order)") {
		t.Errorf("got %s: %s", c.Outcome, c.Why)
	}
}
