package fault

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// eventLines records every event of a run.
type eventLines struct{ lines []string }

func (*eventLines) Name() string                   { return "lines" }
func (*eventLines) Wants() sim.Kinds               { return ^sim.Kinds(0) }
func (l *eventLines) Observe(e *sim.Event)         { l.lines = append(l.lines, sim.FormatEvent(e)) }
func (*eventLines) Sample(time.Duration, sim.View) {}
func (*eventLines) Verdict(sim.End) sim.Verdict    { return sim.Verdict{Checked: 1} }

const ringHosts = 6

func newChatter(h sim.HostID) func(uint32) sim.Process {
	return func(uint32) sim.Process { return &chatter{peer: step.Addr(h%ringHosts + 1)} }
}

// runRing runs a ring of chatters, and records all of them.
func runRing(t *testing.T, faults []sim.Window, workers int) (*sim.Result, []string) {
	t.Helper()
	net, err := netsim.New(netsim.Config{Seed: 1, Hosts: ringHosts, Sites: netsim.Fixed(20 * time.Millisecond)})
	if err != nil {
		t.Fatal(err)
	}
	events := &eventLines{}
	c := sim.Config{
		Seed: 1, Net: net, Catalog: sim.Catalog{Fault: New}, Static: echo{}, Checkers: []sim.Checker{events}, Workers: workers,
		Devices: map[string]sim.Device{"echo": {Runner: echo{}, Start: 50 * time.Millisecond}},
		Plan:    sim.Plan{Faults: faults, Calm: 3 * time.Second, End: 4 * time.Second},
	}
	c.Label = func(e *sim.Event) string { return "channel/" + e.Effect.(*step.Send).Channel.String() }
	for h := range allHosts(ringHosts).All() {
		c.Seats = append(c.Seats, sim.Seat{Device: "echo", New: newChatter(h)})
		c.Record = append(c.Record, h)
	}
	w, err := sim.New(c)
	if err != nil {
		t.Fatal(err)
	}
	return w.Run(), events.lines
}

func parseWindows(t *testing.T, text string) []sim.Window {
	t.Helper()
	var p sim.Plan
	err := p.UnmarshalText([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return p.Faults
}

// TestTriggerCutsItsStep crashes host 2 in the step of its third timer, which has two sends, a commit, a job and a timer.
func TestTriggerCutsItsStep(t *testing.T) {
	for trigger, executed := range map[string]int{
		"after timer nth=3": 0, "before send nth=5": 0, "after send nth=5": 1, "after send of=channel nth=5": 1,
		"after send of=channel/unreliable nth=3": 2, "before commit nth=3": 2, "after commit nth=3": 3, "after set-timer nth=4": 5,
	} {
		r, lines := runRing(t, parseWindows(t, "fault tab-crash 0s 2s hosts=2 "+trigger+" on=2 for=50ms"), 0)
		effects := slices.DeleteFunc(lines, func(l string) bool {
			return !strings.HasPrefix(l, "0.300000000s") || !strings.Contains(l, "host 2.1 ->")
		})
		c := r.Ledger.Causes[0]
		if len(effects) != executed || !c.Triggered || c.Begin != 300*time.Millisecond || c.End != 350*time.Millisecond || c.Counts["tab crashes"] != 1 {
			t.Errorf("%s: want %d effects and a crash from 300ms to 350ms, got %+v after %q", trigger, executed, c, effects)
		}
	}
}

func TestTriggerCountsOnlyInItsPeriod(t *testing.T) {
	r, _ := runRing(t, parseWindows(t, `
		fault partition 1050ms 1250ms from=2 to=3 before send nth=3 on=2 for=1h
		fault tab-crash 1s 2s hosts=4 after timer nth=11 on=4 for=1s`), 0)
	cut, crash := r.Ledger.Causes[0], r.Ledger.Causes[1]
	if cut.Begin != 1200*time.Millisecond || cut.End != 1250*time.Millisecond || cut.Counts["packets lost: cut"] != 2 {
		t.Errorf("want a cut from 1.2s to 1.25s that loses both packets of its step, got %+v", cut)
	}
	if crash.Triggered || r.Outcome != sim.Invalid {
		t.Errorf("want an invalid run in which the crash is never triggered, got %v with %+v", r.Outcome, crash)
	}
}

// TestEveryKindCanBeTriggered also compares the engines, and replays each host alone.
func TestEveryKindCanBeTriggered(t *testing.T) {
	triggers := []Trigger{{After: "send", Nth: 5}, {Before: "commit", Nth: 2, Hosts: netsim.Hosts(1, 6)}, {After: "committed", Nth: 4}}
	env := DrawEnv{Hosts: ringHosts, Calm: 10 * time.Second, Groups: map[string]netsim.HostSet{"away": netsim.Hosts(2), "late": netsim.Hosts(3)}}
	for _, kind := range Kinds() {
		once := slices.DeleteFunc(strings.Split(examples()[kind], "\n"), func(line string) bool {
			return strings.HasPrefix(line, "times:") || strings.HasPrefix(line, "count:")
		})
		s := decode(t, kind, strings.ReplaceAll(strings.Join(once, "\n"), "3,5-9", "3,5"))
		for _, trigger := range triggers {
			reflect.ValueOf(s).Elem().FieldByName("Trigger").Set(reflect.ValueOf(&trigger))
			windows, err := Windows(s, env, stream(3))
			if (err != nil) != (kind == kindClosedTab || kind == kindLateTab) {
				t.Fatalf("%s: %v", kind, err)
			}
			if err == nil {
				compareEngines(t, windows)
			}
		}
	}
}

func compareEngines(t *testing.T, windows []sim.Window) {
	t.Helper()
	text, _ := sim.Plan{Faults: windows}.MarshalText()
	sequential, want := runRing(t, windows, 0)
	parallel, got := runRing(t, parseWindows(t, string(text)), 3)
	if !sequential.Ledger.Causes[0].Triggered || sequential.Outcome == sim.Fail {
		t.Errorf("%s: %s\n%v", text, sequential.Why, sequential.Ledger)
	}
	if parallel.Digest != sequential.Digest || !slices.Equal(got, want) || parallel.Ledger.String() != sequential.Ledger.String() {
		t.Errorf("%sthe engines differ:\n%v\n%v", text, sequential.Ledger, parallel.Ledger)
	}
	for h, recording := range sequential.Recordings {
		_, differs, err := sim.ReplayHost(recording, newChatter(h))
		if differs != "" || err != nil {
			t.Errorf("%shost %d does not replay: %s, %v", text, h, differs, err)
		}
	}
}

func TestInvalidTriggers(t *testing.T) {
	const period = "hosts: 2\nbegin: 1s\nend: 9s\nrestart: {least: 1s}\n"
	for text, want := range map[string]string{
		"trigger: {nth: 2}":                        "either after or before",
		"trigger: {after: send, before: send}":     "either after or before",
		"trigger: {after: crash}":                  "not one of the events",
		"trigger: {before: packet}":                "is an input",
		"trigger: {after: send, nth: -1}":          "not positive",
		"trigger: {after: send, hosts: 99}":        "no host 99",
		"trigger: {after: send, groups: [nobody]}": "no group",
		"times: 2\ntrigger: {after: send}":         "begins once",
	} {
		_, err := Windows(decode(t, kindTabCrash, period+text), env(), stream(1))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: want an error with %q, got %v", text, want, err)
		}
	}
	for _, trigger := range []string{"after", "after nth=1", "after send", "after send nth=x on=1 for=1s", "after send nth=1 nth=1 on=1 for=1s", "after send nth=1 on=1 for=1s by=2"} {
		var p sim.Plan
		if p.UnmarshalText([]byte("fault tab-crash 0s 1s hosts=1 "+trigger)) == nil {
			t.Errorf("a plan with %q is accepted", trigger)
		}
	}
}
