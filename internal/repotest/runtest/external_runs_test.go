package runtest

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func parse(t testing.TB, text string) scenarios.Scenario {
	t.Helper()
	s, err := scenarios.Parse("test.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// python returns the interpreter itself. python3 may be a version manager's script, which takes longer than a run.
var python = sync.OnceValues(func() ([]byte, error) {
	return exec.Command("python3", "-c", "import sys; print(sys.executable, end='')").Output()
})

// faulty returns a scenario of testdata/node.py with a fault, in which everything is promised.
func faulty(t *testing.T, fault string, types ...string) scenarios.Scenario {
	t.Helper()
	node, err := filepath.Abs("testdata/node.py")
	if err == nil {
		_, err = os.ReadFile(node) // so that Go's test cache depends on it
	}
	if err != nil {
		t.Fatal(err)
	}
	interpreter, err := python()
	if err != nil {
		t.Fatalf("run scripts/setup.sh, which installs python3: %v", err)
	}
	text := fmt.Sprintf("nodes: 3\nduration: 8s\ngroups: [{name: peers, command: [%q, -S, %q, %s]}]\npromises: [%s]\nwork:\n",
		interpreter, node, fault, strings.Join(clientlog.Promises(), ", "))
	for _, dataType := range types {
		text += "  - {kind: history, operations: 120, type: " + dataType + "}\n"
	}
	return parse(t, text)
}

func run(t testing.TB, s scenarios.Scenario, set scenarios.Settings) *scenarios.Outcome {
	t.Helper()
	revoke := scenarios.AllowExec()
	defer revoke()
	set.Seed = max(set.Seed, 1)
	o, err := scenarios.Run(s, set)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// violated returns the names of the properties that fail a run.
func violated(r *results.Record) (names []string) {
	v, _ := r.Verdict("history")
	for _, x := range v.Violations {
		names = append(names, strings.TrimPrefix(x.Property, "history/"))
	}
	return names
}

func TestEachPropertyCatchesItsFault(t *testing.T) {
	const linear, inPlace = "linearizability", "insertion-in-place"
	for _, c := range []struct {
		fault         string
		caught, maybe []string // maybe: the fault also breaks these, for some types
		types         []string
	}{
		{fault: "none"},
		{fault: "stale", caught: []string{linear}},
		{fault: "isolated", caught: []string{"convergence", linear}, maybe: []string{"no-lost-write"}},
		{fault: "forgets", caught: []string{"no-lost-write", linear}, maybe: []string{"read-your-writes", "monotonic-reads"}},
		{fault: "lags", caught: []string{"read-your-writes", linear}},
		{fault: "flaps", caught: []string{"monotonic-reads", linear}, maybe: []string{"read-your-writes"}},
		{fault: "invents", caught: []string{"no-invented-value", linear}, maybe: []string{"no-lost-write", "read-your-writes", "monotonic-reads"}},
		{fault: "mistypes", caught: []string{"no-invented-value"}, types: []string{"set"}},
		{fault: "denies", caught: []string{"no-invented-value"}, types: []string{"register", "counter"}},
		{fault: "ignores", caught: []string{"convergence", "progress"}, types: []string{"set"}},
		{fault: "prepends", caught: []string{inPlace, "read-your-writes", linear}, types: []string{"text"}},
		{fault: "appends", caught: []string{inPlace, linear}, maybe: []string{"read-your-writes"}, types: []string{"text"}},
		{fault: "reverses", caught: []string{inPlace, linear}, maybe: []string{"read-your-writes"}, types: []string{"text"}},
		{fault: "shifts-left", caught: []string{inPlace, linear}, maybe: []string{"read-your-writes"}, types: []string{"text"}},
		{fault: "shifts-right", caught: []string{inPlace, linear}, maybe: []string{"read-your-writes"}, types: []string{"text"}},
	} {
		if c.types == nil {
			c.types = clientlog.Types()
		}
		for _, dataType := range c.types {
			r := &run(t, faulty(t, c.fault, dataType), scenarios.Settings{}).Record
			got := slices.DeleteFunc(violated(r), func(name string) bool { return slices.Contains(c.maybe, name) })
			slices.Sort(got)
			slices.Sort(c.caught)
			if !slices.Equal(got, c.caught) || (r.Outcome == results.Pass) != (len(c.caught) == 0) {
				t.Errorf("%s on a %s: violates %v, want %v; %s: %s", c.fault, dataType, got, c.caught, r.Outcome, r.Why)
			}
		}
	}
}

func TestOnlyPromisesFailARun(t *testing.T) {
	s := faulty(t, "stale", "register")
	s.Promises = nil
	r := &run(t, s, scenarios.Settings{}).Record
	v, _ := r.Verdict("history")
	p, _ := v.Property("history/linearizability")
	if r.Outcome != results.Pass || p.Violated == 0 {
		t.Errorf("%s, and linearizability is %s; want a pass that counts the violation", r.Outcome, p.Counts())
	}
}

func TestARunWithoutAnAcknowledgedWriteDoesNotPass(t *testing.T) {
	for fault, promises := range map[string][]string{"refuses": nil, "ignores-writes": {"convergence"}} {
		s := faulty(t, fault, "set")
		s.Promises = promises
		r := &run(t, s, scenarios.Settings{}).Record
		if r.Outcome != results.Vacuous || !strings.Contains(r.Why, "no write was acknowledged") {
			t.Errorf("%s: %s: %s; want vacuous", fault, r.Outcome, r.Why)
		}
	}
}

func TestEachKindOfWriteMustSucceed(t *testing.T) {
	const (
		long   = "work: [{kind: history, type: set, operations: 120}]\n"
		short  = "work: [{kind: history, type: set, operations: 30}]\n"
		tiny   = "work: [{kind: history, type: set, operations: 20}]\n"
		mixed  = "work: [{kind: history, type: set}, {kind: history, type: counter}]\n"
		faults = "faults: [{kind: tab-crash, hosts: '1', begin: 1s, end: 2s, restart: 50ms}]"
	)
	for _, c := range []struct {
		node, scenario string
		want           results.Outcome
		why            string
	}{
		{"only-grows", long, results.Fail, "no remove ever succeeded"},
		{"cannot-count", mixed, results.Fail, "no increment ever succeeded"},
		{"only-grows", long + faults, results.Vacuous, "no remove succeeded"},
		{"only-grows", long + "promises: [convergence]", results.Pass, ""},
		{"only-grows", short + faults, results.Vacuous, "no remove succeeded"},
		{"only-grows", tiny, results.Vacuous, "no remove succeeded"},
		{"cannot-count", mixed + faults, results.Vacuous, "no increment succeeded"},
		{"has-leader", short, results.Pass, ""},
		{"busy", short, results.Pass, ""},
	} {
		s, with := faulty(t, c.node, "set"), parse(t, "nodes: 3\nduration: 8s\ngroups: [{name: peers, command: [x]}]\n"+c.scenario)
		s.Work, s.Faults, s.Promises = with.Work, with.Faults, with.Promises
		r := &run(t, s, scenarios.Settings{}).Record
		if why := r.Grade().Why; r.Outcome != c.want || !strings.Contains(why, c.why) {
			t.Errorf("%s with %s\n%s: %s; want %s: %s", c.node, c.scenario, r.Outcome, why, c.want, c.why)
		}
	}
}

func TestRequestsAreAnsweredOnceFaultsEnd(t *testing.T) {
	crash := func(begin, end string) string {
		return fmt.Sprintf("{kind: tab-crash, hosts: '1', begin: %s, end: %s, restart: {least: 50ms, most: 100ms}}", begin, end)
	}
	last := crash("7500ms", "8s") // only the probe follows it
	for _, c := range []struct{ node, faults, violation string }{
		{"none", last, ""},
		{"ignores-writes", "", "no reply"},
		{"read-only-after-crash", crash("3s", "4s"), "on set-1 got no reply"},
		{"read-only-after-crash", last, "on set-101 got no reply"},
		{"refuses-after-crash", last, "was denied"},
		{"pauses", crash("4s", "4500ms"), ""},
		{"pauses", crash("3s", "3500ms"), "no reply"},
		{"slow", "", ""},
		{"slow-then-read-only", "", "no reply"},
	} {
		s := faulty(t, c.node, "set")
		s.Promises = nil
		s.Faults = parse(t, "nodes: 3\nduration: 8s\nwork: [{kind: history, type: set}]\nfaults: ["+c.faults+"]").Faults
		r := &run(t, s, scenarios.Settings{}).Record
		ok := r.Outcome == results.Pass
		if c.violation != "" {
			ok = slices.Equal(violated(r), []string{"progress"}) && strings.Contains(r.Why, c.violation)
		}
		if !ok {
			t.Errorf("%s with [%s]: %s: %s; want the violation %q", c.node, c.faults, r.Outcome, r.Why, c.violation)
		}
	}
}

func TestABrokenProcessEndsTheRun(t *testing.T) {
	for fault, want := range map[string]string{"dies": "ended (exit status 7)", "hangs": "did not answer", "babbles": `"hello, world"`} {
		limit, code := "1m", string(sim.BrokenContract)
		if fault == "dies" {
			code = results.Crash
		}
		if fault == "hangs" {
			limit = "3s"
		}
		t.Setenv("LGOS_HANG_LIMIT", limit)
		r := &run(t, faulty(t, fault, "set"), scenarios.Settings{}).Record
		if r.Outcome != results.Fail || r.Problem.Code != code || r.Problem.Host == 0 ||
			!strings.Contains(r.Why, want) || !strings.Contains(r.Why, "last words") {
			t.Errorf("%s: %s, %+v: %s", fault, r.Outcome, r.Problem, r.Why)
		}
	}
}

func TestNothingStartsWithoutPermission(t *testing.T) {
	s := faulty(t, "isolated, mark", "set")
	s.DataFolder = t.TempDir()
	mark := filepath.Join(s.DataFolder, "started")
	o := run(t, s, scenarios.Settings{Record: []sim.HostID{1}})
	err := os.Remove(mark)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := scenarios.ReadPlan("plan", o.Plan)
	if err != nil {
		t.Fatal(err)
	}
	_, runErr := scenarios.Run(s, scenarios.Settings{Seed: 1})
	_, planErr := plan.Run(scenarios.Settings{})
	_, _, hostErr := plan.ReplayHost(o.Result.Recordings[1])
	for _, err := range []error{runErr, planErr, hostErr} {
		if !errors.Is(err, scenarios.ErrExecNotAllowed) {
			t.Errorf("got %v, want a refusal", err)
		}
	}
	stage, err := plan.Stage()
	if err != nil {
		t.Fatal(err)
	}
	_, _, _ = sim.ReplayHost(o.Result.Recordings[1], stage.New(1))
	_, err = os.Stat(mark)
	if err == nil {
		t.Fatal("the command ran")
	}
	defer scenarios.AllowExec()()
	digest, _, err := plan.ReplayHost(o.Result.Recordings[1])
	if err != nil || digest != o.Result.Hosts[0] {
		t.Errorf("with permission, the host replays to %v, want %v: %v", digest, o.Result.Hosts[0], err)
	}
}

func TestCommandsAreNotGivenToAShell(t *testing.T) {
	defer scenarios.AllowExec()()
	s := faulty(t, "none", "set")
	s.DataFolder = t.TempDir()
	for _, command := range [][]string{{"touch started"}, {"echo", "$(touch started)", ">", "started"}} {
		s.Groups[0].Command = command
		_, err := scenarios.Run(s, scenarios.Settings{Seed: 1})
		files, _ := os.ReadDir(s.DataFolder)
		if err == nil || len(files) > 0 {
			t.Errorf("%q left %v, with the error %v", command, files, err)
		}
	}
}

func TestMistakesOfAScenario(t *testing.T) {
	const group, work = "groups: [{name: a, command: [x]}]\n", "work: [{kind: history, type: set}]\n"
	for text, want := range map[string]string{
		"groups: [{name: a, count: 1, command: [x]}, {name: b}]\n" + work: "cannot share a run",
		"groups: [{name: a, command: [x], role: owner}]\n" + work:         "groups[0].role: it applies only to LGOS nodes",
		"groups: [{name: a, command: ['']}]\n" + work:                     "give a program",
		group + "work: [{kind: chat}]":                                    "take the workload history",
		group + "work: [{kind: history, type: map}]":                      "is not one of register",
		group + work + "promises: [convergance]":                          "convergence",
		group + work + "node: {receipts: 1}":                              "node.receipts: it applies only",

		group + work + "assert: [{query: Note, equals: 1}]":                   "no queries or views",
		group + work + "steps: [{by: 1, do: add, with: {key: set-1}}]":        "choose another key",
		group + "steps: [{by: 1, do: add, reply: rights}]":                    "only LGOS nodes reply rights",
		group + "steps: [{by: 1, do: add, with: {value: $x}}]":                "unknown name",
		group + "steps: [{by: 1, do: restart, with: {command: [z]}}]":         "later_commands",
		group + work + "node_range: [7, 3]":                                   "as in [3, 7]",
		work + "node_range: [3, 7]":                                           "only to external nodes",
		work + "groups: [{name: a, later_commands: [[x]]}]":                   "it needs command",
		work + "groups: [{name: a, command: [x, a], later_commands: [x, b]}]": "a list for each command",
	} {
		_, err := scenarios.Parse("test.yaml", []byte(text))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s\ngot %v, want %q", text, err, want)
		}
	}
}
