package search

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// office has a first write that is slow only because the nodes are still connecting.
const office = `
duration: 20s
network: {kind: fixed, latency: 250ms}
groups: [{name: ann, count: 1, role: owner}, {name: rest, count: 3, role: member}]
work: [{kind: chat, operations: 40}]
`

func shrinkText(t *testing.T, text string, o Shrinking) *Shrunk {
	t.Helper()
	o.Jobs = 1
	shrunk, err := Shrink(planOfText(t, text), o)
	if err != nil {
		t.Fatal(err)
	}
	return shrunk
}

func assertionsOf(t *testing.T, p *scenarios.PlanFile) results.Verdict {
	t.Helper()
	o, err := p.Run(scenarios.Settings{OnlyChecker: "assertions"})
	if err != nil {
		t.Fatal(err)
	}
	v, _ := o.Record.Verdict("assertions")
	return v
}

func TestShrinkKeepsTheCauseOfABound(t *testing.T) {
	const faults = "faults: [{kind: slow, groups: [rest], begin: 8s, end: 16s, extra: 2s}, {kind: duplicate, groups: [ann], begin: 3s, end: 4s, dup: 0.1}]\n"
	shrunk := shrinkText(t, office+faults+"assert: [{metric: delivery p90, below: 1s}]", Shrinking{Tries: 45})
	if shrunk.Cause != "the fault slow" || shrunk.After.Windows != 1 || shrunk.After.Requests > 10 || shrunk.Tries > 45 {
		t.Errorf("want a few requests and the fault slow, got %v and the cause %q in %s", shrunk.After, shrunk.Cause, shrunk.Effort())
	}
	fixed := *shrunk.Plan
	fixed.Plan.Faults = nil
	if v := assertionsOf(t, &fixed); v.Outcome != results.Pass {
		t.Errorf("without its fault, the plan is %s: %s", v.Outcome, v.Why)
	}
}

// TestShrinkKeepsSlowWorkWithoutAFault has a bound that ordinary deliveries break, and the first write too.
func TestShrinkKeepsSlowWorkWithoutAFault(t *testing.T) {
	shrunk := shrinkText(t, office+"assert: [{metric: delivery p50, below: 200ms}]", Shrinking{Tries: 25})
	begin := time.Duration(assertionsOf(t, shrunk.Plan).FirstViolation().Slowest.Begin)
	if begin < workloadStart || shrunk.After.Requests > 10 {
		t.Errorf("want a few requests of the workload, got %v, of which the slowest begins at %v", shrunk.After, begin)
	}
}

func TestShrinkLowersRoom(t *testing.T) {
	shrunk := shrinkText(t, `
duration: 20s
network: {kind: fixed, latency: 20ms}
groups: [{name: ann, count: 1, role: owner}, {name: phone, count: 1, role: member}, {name: bob, count: 1, role: member}]
work: [{kind: graph, groups: [phone], operations: 100}]
faults: [{kind: full-disk, groups: [phone], begin: 0s, end: 20s, room: 20kB}]
assert: [{metric: full-disk/commits refused, equals: 0}]`, Shrinking{Tries: 25})
	if shrunk.After.Requests > 1 {
		t.Errorf("want at most one request, got %v", shrunk.After)
	}
}

// TestShrinkKeepsTheLossThatAnAssertionMeets checks that a fault is not made so harsh that no node could pass.
func TestShrinkKeepsTheLossThatAnAssertionMeets(t *testing.T) {
	slow.Skip(t)
	shrunk := shrinkText(t, office+"faults: [{kind: lossy, groups: [rest], begin: 8s, end: 16s, loss: 0.5}]\n"+
		"assert: [{metric: delivery p90, below: 1s}]", Shrinking{Tries: 40})
	text, err := shrunk.Plan.Plan.MarshalText()
	if err != nil || !strings.Contains(string(text), "loss=0.5") {
		t.Errorf("want the loss of 0.5, got %v:\n%s", err, text)
	}
}

func TestSimplerWindows(t *testing.T) {
	for _, c := range []struct{ window, argument, want string }{
		{"full-disk hosts=2 room=25000 reported=true", "room", "- 20 2000 10000 20000"},
		{"full-disk hosts=2 reclaim=30ms", "reclaim", "- 3ms 10ms"},
		{"full-disk hosts=2 room=1", "hosts", ""},
		{"slow hosts=2 factor=4.5 extra=0s bandwidth=64000", "factor", "1 2 4"},
		{"slow hosts=2 factor=1 extra=2s bandwidth=64000", "extra", "0s 2ms 200ms 1s"},
		{"slow hosts=2 factor=1 extra=0s bandwidth=64000", "extra", ""},
		{"slow hosts=2 factor=2 extra=0s bandwidth=64000", "bandwidth", "0"},
		{"lossy hosts=2 loss=0.25", "loss", "1"},
		{"duplicate hosts=2 dup=0.25", "dup", "1"},
		{"corrupt hosts=2 corrupt=0.25", "corrupt", "1"},
		{"reorder hosts=2 reorder=0.25 hold=4ms", "reorder", "1"},
		{"reorder hosts=2 reorder=1 hold=4ms", "hold", "2ms"},
		{"bad-disk hosts=2 records=0.25 are=torn", "records", "1"},
		{"torn-step hosts=2 restart=312.5ms", "restart", "30ms 100ms 300ms"},
		{"clock-skew hosts=2 skew=-12ms", "skew", "-1ms -6ms -10ms"},
		{"clock-jump hosts=2 jump=1ms", "jump", ""},
		{"restored-disk hosts=2 backup=300ms", "backup", "0s"},
		{"of-an-extension hosts=2 amount=7", "amount", ""},
	} {
		var p scenarios.PlanFile
		kind, args, _ := strings.Cut(c.window, " ")
		err := p.Plan.UnmarshalText([]byte("fault " + kind + " 1s 2s " + args))
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, w := range simplerWindows(p.Plan.Faults[0], c.argument) {
			value := "-" // left out
			for _, a := range w.Args {
				if a.Name == c.argument {
					value = a.Value
				}
			}
			got = append(got, value)
		}
		if !slices.Equal(got, strings.Fields(c.want)) {
			t.Errorf("%s of %s: want %s, got %v", c.argument, c.window, c.want, got)
		}
	}
}
