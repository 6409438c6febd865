package report

import (
	"reflect"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// excusedRun has a case that holds, one of a known defect, three excused ones and one that is not evaluated.
func excusedRun(off string) sim.Verdict {
	b, p := demo()
	down, full := b.table.Excuse("down", "host down"), b.table.Excuse("full", "disk 100 % full")
	p.kept.excuses = []*Excuse{down, full}
	b.TurnOff(off)
	known := At(1).Known(&truth.KnownGap{Properties: []string{"demo/kept"}})
	p.kept.Check()
	p.kept.FailUnless(nil, known, "lost")
	p.kept.FailUnless(full, known, "host %d lost it", 7)
	p.kept.FailUnless(down, At(2), "lost")
	p.kept.FailUnless(down, At(3), "lost")
	p.kept.Skip("host down")
	return b.Build(sim.End{}, "all")
}

func TestExcusedCasesAreCountedApart(t *testing.T) {
	v := excusedRun("other/down")
	want := sim.PropertyResult{
		Property: v.Properties[0].Property, Checked: 2, Held: 1,
		Skipped:      []sim.Skip{{Reason: "disk 100 % full", Count: 1}, {Reason: "host down", Count: 3}},
		Excused:      []sim.ExcusedCases{{Excuse: "demo/down", Reason: "host down", Count: 2}, {Excuse: "demo/full", Reason: "disk 100 % full", Count: 1}},
		NotEvaluated: []sim.Skip{{Reason: "host down", Count: 1}},
	}
	if v.Outcome != sim.Pass || !reflect.DeepEqual(v.Properties[0], want) {
		t.Errorf("got %v with %+v, want a pass with %+v", v.Outcome, v.Properties[0], want)
	}
}

func TestAnExcuseThatIsOffFailsDespiteAKnownDefect(t *testing.T) {
	v := excusedRun("demo/full")
	const want = "demo/kept: host 7 lost it [excuse demo/full is off: disk 100 % full]"
	p := v.Properties[0]
	if v.Outcome != sim.Fail || v.Why != want || p.Checked != 3 || p.Held != 1 || len(p.Excused) != 1 {
		t.Errorf("got %v (%s) with %+v", v.Outcome, v.Why, p)
	}
}

func TestAPropertyRefusesAnExcuseThatItDoesNotList(t *testing.T) {
	b := &Builder{CheckerName: "demo"}
	var down *Excuse
	p := Declare(b, func(t *Table) [3]*Property {
		down = t.Excuse("down", "host down")
		full := t.Excuse("full", "disk full")
		return [...]*Property{t.Safety("listed", "A.", full, down), t.Liveness("other", "B.", full), t.Conformance("none", "C.")}
	})
	for _, property := range p {
		property.FailUnless(down, At(1), "host %d lost it", 7)
	}
	v := b.Build(sim.End{}, "all")
	for i, violated := range []int{0, 1, 1} {
		if got := v.Properties[i]; got.Violated != violated || len(got.Excused) != 1-violated {
			t.Errorf("got %+v, want %d violated", got, violated)
		}
	}
	const want = "demo/other: host 7 lost it [excuse demo/down does not apply to this property]"
	if v.Outcome != sim.Fail || v.Violations[0].String() != want {
		t.Errorf("got %v (%s), want a failure with %q", v.Outcome, v.Why, want)
	}
}
