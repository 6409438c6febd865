package report

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

type demoProperties struct{ kept, order *Property }

func demo() (*Builder, demoProperties) {
	b := &Builder{CheckerName: "demo"}
	b.Checked = 1
	return b, Declare(b, func(t *Table) demoProperties {
		return demoProperties{kept: t.Safety("kept", "Nothing is lost."), order: t.Conformance("order", "Peers take turns.")}
	})
}

func TestCountsByProperty(t *testing.T) {
	b, p := demo()
	p.kept.Check()
	p.kept.CheckN(2)
	p.kept.Skip("host down")
	p.kept.SkipN("fault open", 4)
	p.kept.Skip("host down")
	p.order.SkipN("host down", 0)
	v := b.Build(sim.End{}, "all")
	want := []sim.PropertyResult{
		{Property: b.Properties()[0], Checked: 3, Held: 3, Skipped: []sim.Skip{{Reason: "fault open", Count: 4}, {Reason: "host down", Count: 2}}},
		{Property: sim.Property{ID: "demo/order", Class: sim.Conformance, Statement: "Peers take turns."}},
	}
	if v.Outcome != sim.Pass || v.Checked != 1 || !reflect.DeepEqual(v.Properties, want) {
		t.Errorf("got %+v", v)
	}
}

func TestCountingDoesNotAllocate(t *testing.T) {
	_, p := demo()
	reasons, i := []string{"warm-up", "a", "b", "c", "d", "e"}, 0
	if n := testing.AllocsPerRun(1, func() { // the first call is a warm-up; the second meets new reasons
		for _, reason := range reasons[:1+5*i] {
			p.kept.Check()
			p.kept.Skip(reason)
		}
		i++
	}); n != 0 {
		t.Errorf("%v allocations", n)
	}
}

func TestViolationHasFieldsAndText(t *testing.T) {
	b, p := demo()
	op, space := [32]byte{1}, [32]byte{2}
	p.kept.Fail(At(time.Minute, 7, 0, 3, 7).Event("e").Ops(op, [32]byte{}).Space(space).Request(9).Missing(time.Second).Want("%d", 2).Got("%d", 1),
		"host %d lost a write", 7)
	p.kept.Fail(At(time.Hour, 8), "another")
	v := b.Build(sim.End{}, "all")
	want := []sim.Violation{{Property: "demo/kept", What: "host 7 lost a write", Want: "2", Got: "1", At: time.Minute, Event: "e",
		Hosts: []sim.HostID{7, 3}, Ops: [][32]byte{op}, Space: space, Request: 9, Symptom: sim.Missing, Deadline: time.Second}}
	if !reflect.DeepEqual(v.Violations, want) || v.Properties[0].Violated != 2 || v.Properties[0].Checked != 2 {
		t.Errorf("got %+v", v)
	}
	if v.Outcome != sim.Fail || v.At != time.Minute || v.Event != "e" || v.Why != "demo/kept: host 7 lost a write (want 2, got 1) (and 1 more)" {
		t.Errorf("got %v at %v in %q: %s", v.Outcome, v.At, v.Event, v.Why)
	}
}

func TestConformanceFailureSaysSoAndHidesNothing(t *testing.T) {
	b, p := demo()
	p.order.Fail(At(1, 1), "out of turn")
	p.kept.Fail(At(2, 1), "lost")
	v := b.Build(sim.End{}, "all")
	want := "demo/order: out of turn" + conformanceNote + " (and 1 more; also violated: safety property demo/kept)"
	if v.Why != want || len(v.Violations) != 2 || v.Violations[0].Property != "demo/order" {
		t.Errorf("got %s, %+v", v.Why, v.Violations)
	}
}

func TestWaiverExcusesOnlyConformance(t *testing.T) {
	b, p := demo()
	b.Waive("demo/order", "random order")
	b.Waive("demo/kept", "wishful")
	p.order.Fail(At(1, 1), "out of turn")
	v := b.Build(sim.End{}, "all")
	if b.Failed() || v.Outcome != sim.Pass || len(v.Excused) != 1 || v.Violations != nil || v.Properties[1].Waived != "random order" {
		t.Errorf("with a waived violation: %+v", v)
	}
	p.kept.Fail(At(2, 1), "lost")
	if v = b.Build(sim.End{}, "all"); !b.Failed() || v.Outcome != sim.Fail || v.At != 2 || v.Why != "demo/kept: lost" {
		t.Errorf("with a violation of safety too: %+v", v)
	}
}

func TestBadDeclarationsPanic(t *testing.T) {
	for want, declare := range map[string]func(*Table) demoProperties{
		"demo.order is not declared": func(t *Table) demoProperties { return demoProperties{kept: t.Safety("a", "A.")} },
		"demo/a is declared twice":   func(t *Table) demoProperties { return demoProperties{t.Safety("a", "A."), t.Liveness("a", "B.")} },
		"lower-case words":           func(t *Table) demoProperties { return demoProperties{kept: t.Safety("a b", "A.")} },
		"full stop":                  func(t *Table) demoProperties { return demoProperties{kept: t.Safety("a", "A")} },
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
					t.Errorf("got %s, want a panic with %q", got, want)
				}
			}()
			Declare(&Builder{CheckerName: "demo"}, declare)
		}()
	}
}

func TestLaterViolationsAreKeptUpToALimit(t *testing.T) {
	b, p := demo()
	b.Waive("demo/order", "random order")
	for i := range maxLater + 5 {
		p.kept.Fail(At(time.Duration(i), 1), "lost %d", i)
		p.order.Fail(At(time.Duration(i), 1), "out of turn")
	}
	later := b.LaterViolations()
	if len(later) != maxLater || later[0].What != "lost 1" || later[0].Property != "demo/kept" || later[maxLater-1].At != maxLater {
		t.Errorf("got %+v", later)
	}
}
