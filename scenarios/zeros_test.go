package scenarios

import (
	"fmt"
	"maps"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// effectOf returns what a scenario makes the hosts do: its plan, and how many of them are honest.
func effectOf(t *testing.T, s Scenario) string {
	t.Helper()
	b, err := prepare(s, Settings{Seed: 1}, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return effectOfBuilt(t, b)
}

func effectOfBuilt(t *testing.T, b *builder) string {
	t.Helper()
	plan, err := b.config.Plan.MarshalText()
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprint(string(plan), len(b.layout.hosts), b.layout.byzantineCounts(), b.truth.MinDurable)
}

// zeroOf returns the 0, false or empty list of a key, or "" if its type has none.
func zeroOf(f reference.Field) string {
	switch {
	case f.List || f.Type == reference.Hosts:
		return "[]"
	case f.Type == reference.Boolean:
		return "false"
	case slices.Contains([]string{reference.Text, reference.Any, reference.Mapping, reference.Strategy}, f.Type):
		return ""
	}
	return "0"
}

// withoutEntry returns a scenario of keyFile without the workload, fault, strategy or group under test. ok is false for other entries.
func withoutEntry(s Scenario, e reference.Entry) (_ Scenario, ok bool) {
	last := len(s.Groups) - 1
	switch {
	case e.Topic == reference.Workload:
		s.Work = s.Work[:1]
	case e.Topic == reference.Fault:
		s.Faults = nil
	case e.Topic == reference.Strategy:
		s.Groups = slices.Clone(s.Groups)
		s.Groups[last].Liar = nil
	case e.Name == "groups":
		s.Groups, s.Nodes = s.Groups[:last], 9
	default:
		return s, false
	}
	return s, true
}

// outcomeOfZero observes what a key's zero does, in the words of testdata/zeros.txt.
func outcomeOfZero(t *testing.T, e reference.Entry, f reference.Field, absent Scenario, effectWithout string) string {
	s, err := readText(keyFile(e, f.Key+": "+zeroOf(f)))
	switch {
	case err != nil:
		return "refused"
	case strings.Contains(fmt.Sprint(Warnings(s)), f.Key+": "):
		return "warning"
	case len(spec.ZeroPaths(&s)) == 0 && (sameScenario(s, absent) || printed(t, s) == printed(t, absent)):
		return "same"
	}
	b, err := prepare(s, Settings{Seed: 1}, nil, nil)
	if err != nil {
		return "refused"
	}
	text, err := (&PlanFile{Scenario: b.planScenario(), Plan: b.config.Plan}).Bytes()
	if err != nil {
		t.Fatal(err)
	}
	stored, err := ReadPlan("plan.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	stored.Scenario.Node.Kernel = 0 // a plan pins it
	described := printed(t, s)
	for where, again := range map[string]Scenario{"its plan": stored.Scenario, "describe and sweeps": parsed(t, described)} {
		if !slices.Equal(spec.ZeroPaths(&again), spec.ZeroPaths(&s)) || printed(t, again) != described {
			t.Errorf("%s: the zero is lost in %s", f.Key, where)
		}
	}
	if effectOfBuilt(t, b) == effectWithout {
		return "off"
	}
	return "obeyed"
}

func printed(t *testing.T, s Scenario) string {
	t.Helper()
	text, err := s.YAML()
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// TestZeroAtEveryKey fails for a new number or list until testdata/zeros.txt says what its zero does.
func TestZeroAtEveryKey(t *testing.T) {
	table, err := os.ReadFile("testdata/zeros.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range everyEntry() {
		t.Run(e.Topic+"/"+e.Name, func(t *testing.T) {
			fields := slices.DeleteFunc(slices.Clone(e.Fields), func(f reference.Field) bool { return zeroOf(f) == "" })
			if len(fields) == 0 {
				return
			}
			absent := parsed(t, keyFile(e, ""))
			effectOf(t, absent) // a refusal must be due to the zero
			effectWithout := ""
			if without, ok := withoutEntry(absent, e); ok {
				effectWithout = effectOf(t, without)
			}
			keys := map[string][]string{}
			for _, f := range fields {
				outcome := outcomeOfZero(t, e, f, absent, effectWithout)
				if outcome == "same" && f.Default != "" {
					outcome = "default"
				}
				if outcome != "same" || f.Type != reference.Boolean {
					keys[outcome] = append(keys[outcome], f.Key)
				}
			}
			row := e.Topic + " " + e.Name
			for _, outcome := range slices.Sorted(maps.Keys(keys)) {
				row += " | " + outcome + ": " + strings.Join(keys[outcome], " ")
			}
			if len(keys) > 0 && !strings.Contains(string(table), "\n"+row+"\n") {
				t.Errorf("testdata/zeros.txt lacks this row; if it is wrong, add a rule to internal/spec/zeros.go:\n%s", row)
			}
		})
	}
}

// TestZeroAtEverySetKey checks that a 0 is refused, or is the key's value from then on.
func TestZeroAtEverySetKey(t *testing.T) {
	var accepted []string
	for key, s := range everySetKey() {
		set := Settings{Seed: 1, Set: map[string]string{key: "0"}}
		s, err := s.Under(set)
		if err != nil || key == "trace" { // a file's name
			continue
		}
		accepted = append(accepted, key)
		isZero := func(k spec.KeyDoc) bool { return k.Name == key && strings.TrimSuffix(k.Default, "s") == "0" }
		if !slices.ContainsFunc(Keys(parsed(t, printed(t, s))), isZero) {
			t.Errorf("--set %s=0 gives another value", key)
		}
	}
	slices.Sort(accepted)
	const want = "broadcasts bytes far limit loss near operations senders tasks threshold validation"
	if got := strings.Join(accepted, " "); got != want {
		t.Errorf("want 0 to have a meaning at %s, got %s", want, got)
	}
}

func TestSetTurnsWorkOffAndOn(t *testing.T) {
	for key, work := range map[string]string{
		"operations": "[graph, {kind: chat, operations: %s}]", "tasks": "[graph, {kind: tasks, tasks: %s}]", "broadcasts": "{kind: broadcasts, operations: %s}",
	} {
		file := func(n string) Scenario { return parsed(t, "nodes: 4\nwork: "+fmt.Sprintf(work, n)) }
		for from, to := range map[string]string{"0": "5", "5": "0"} {
			s, err := file(from).Under(Settings{Set: map[string]string{key: to}})
			if err != nil || effectOf(t, s) != effectOf(t, file(to)) {
				t.Errorf("--set %s=%s does not replace %s: %v", key, to, from, err)
			}
		}
	}
}

const threeOwners = "duration: 6s\ngroups:\n- {name: own, count: 3, role: owner, device: laptop}\n"

// TestZerosReachTheRun covers the zeros that a part of the run has to read itself.
func TestZerosReachTheRun(t *testing.T) {
	const chat = "\nwork: {kind: chat, operations: 5}"
	for key, text := range map[string]string{
		"at":      "- {name: bad, count: 1, role: member, liar: {kind: sleeper, %s}}" + chat,
		"reads":   "work: {kind: history, type: set, operations: 5, %s}",
		"percent": "rollout: {publish: {at: 1s, release: 5, %s}}" + chat,
		"strict":  "disk: {%s}" + chat,
		"batch":   "node: {broadcast: {%s}}" + chat,
	} {
		digest := func(keys string) string { return digestOfText(t, threeOwners+fmt.Sprintf(text, keys)) }
		if digest(key+": 0") == digest("") {
			t.Errorf("%s: 0 runs as the default", key)
		}
	}
}

func TestAnEmptyGroupChangesNothing(t *testing.T) {
	const control = threeOwners + `- {name: bad, count: 0, role: member, kernel: 1, liar: withholder}
work: [{kind: chat, groups: [own, bad]}, {kind: graph, groups: bad}]
faults: [{kind: offline, groups: bad}, {kind: lossy, to: bad}]`
	if effectOf(t, parsed(t, control)) != effectOf(t, parsed(t, threeOwners+"work: chat")) {
		t.Error("the plans differ")
	}
}

func TestAFaultThatIsOffLeavesTheOthers(t *testing.T) {
	const other = "\n  - {kind: offline, count: 1, length: 1s}"
	on, off := planWithFault(t, "{kind: lossy}"+other), planWithFault(t, "{kind: lossy, loss: 0}"+other)
	if !reflect.DeepEqual(on.Plan.Faults[1:], off.Plan.Faults) {
		t.Errorf("want %v, got %v", on.Plan.Faults[1:], off.Plan.Faults)
	}
}

func TestAnUnlistedZeroInAPlanIsTheDefault(t *testing.T) {
	p, err := NewPlan(parsed(t, threeOwners+"- {name: bad, count: 1, liar: {kind: cheater, rate: 0}}\nwork: chat"), Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	text, err := p.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	old, err := ReadPlan("plan.yaml", regexp.MustCompile(`zeros:\n.*\n`).ReplaceAll(text, nil))
	if err != nil || p.Liars() != 0 || old.Liars() != 1 {
		t.Errorf("want a cheater only in the plan without zeros: %v", err)
	}
}

func TestBuiltInScenariosPrintNoZeroThatMeansMore(t *testing.T) {
	for _, s := range All() {
		again, err := readText(printed(t, s))
		if err != nil || len(spec.ZeroPaths(&again)) > 0 || strings.Contains(fmt.Sprint(spec.Source(&again).Warnings), "left out") {
			t.Errorf("%s: %v, %v, %v", s.Name, spec.ZeroPaths(&again), spec.Source(&again).Warnings, err)
		}
	}
}

func TestAPlanWithoutLiarsReplays(t *testing.T) {
	s := parsed(t, threeOwners+"- {name: bad, count: 1, liar: withholder}\nwork: chat")
	p, err := NewPlan(s, Settings{Seed: 1, Set: map[string]string{"liars": "off"}})
	if err == nil {
		_, err = p.Settled()
	}
	if err != nil {
		t.Error(err)
	}
}
