package tests_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestAScenarioWithoutAMeshPasses(t *testing.T) {
	const leaves = "duration: 6s\nwork: [{kind: chat, operations: 6}]\ngroups:\n  - {name: phones, count: 3, role: member, leaf: true}\n"
	for _, others := range []string{
		"  - {name: owner, count: 1, role: owner, leaf: true}\n",
		"  - {name: owner, count: 1, role: owner}\n",
		"  - {name: owner, count: 1, role: owner, leaf: true}\n  - {name: servers, count: 1, beacon: true}\nplacements: [{space: project, on: [servers], beacons: 1}]\n",
	} {
		if g := runStory(t, leaves+others, scenarios.Settings{}).Record.Grade(); g.Outcome != results.Pass {
			t.Errorf("%s%s: %s", others, g.Outcome, g.Why)
		}
	}
	r := passStory(t, leaves+"  - {name: owner, count: 2, role: owner}\n", scenarios.Settings{}).Record
	if v, _ := r.Verdict("overlay"); v.Outcome != results.Pass {
		t.Errorf("with two hosts in the mesh, overlay is %s", v.Outcome)
	}
}

// warningsOf returns the warnings about a scenario file.
func warningsOf(t *testing.T, text string) string {
	t.Helper()
	s, err := scenarios.Load(writeStory(t, text))
	if err != nil {
		t.Fatalf("%s\n%v", text, err)
	}
	return strings.Join(scenarios.Warnings(s), "\n")
}

func TestAKeyThatTheNodesIgnoreGetsAWarning(t *testing.T) {
	const owner = "work: [chat]\ngroups:\n  - {name: ann, count: 3, role: owner"
	const restarts = "\nfaults: [{kind: tab-crash, begin: 2s, end: 3s}]"
	for text, want := range map[string]string{
		", leaf: true}":                                   "",
		", leaf: true, kernel: 3}":                        "",
		", leaf: true, kernel: 2, then: 3}" + restarts:    "",
		", leaf: true, kernel: 2}":                        "groups[0].leaf: ignored: it applies from node release 3 on",
		", leaf: true}\nnode: {kernel: 1}":                "groups[0].leaf: ignored",
		", leaf: true, build: v0.6}":                      "the build v0.6 has no leaves",
		"}\nnode: {kernel: 2, strategy: flood}":           "node.strategy: ignored",
		"}\nnode: {kernel: 2, broadcast: {}}":             "node.broadcast: ignored",
		"}\nnode: {kernel: 2, membership: {active: 3}}":   "node.membership: ignored",
		"}\nnode: {kernel: 3, page: 64}":                  "node.page: ignored",
		"}\nnode: {kernel: 3, rollback_window: 1h}":       "node.rollback_window: ignored",
		"}\nnode: {kernel: 4, page: 64, strategy: flood}": "",
	} {
		if got := warningsOf(t, owner+text); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: want the warning %q, got %q", text, want, got)
		}
	}
}

const requesterAndWorkers = `groups:
  - {name: ann, count: 1, role: owner}
  - {name: workers, count: 2, role: member, device: laptop}
`

func TestADeviceThatNoGroupHasGetsAWarning(t *testing.T) {
	const tasks = "work: [{kind: tasks, requesters: [ann], workers: [workers], tasks: 2, devices: [%s]}]"
	cases := map[string]string{
		fmt.Sprintf(tasks, "laptop"):         "",
		fmt.Sprintf(tasks, "laptop, phone"):  "",
		fmt.Sprintf(tasks, "phone"):          "no group has the device phone",
		fmt.Sprintf(tasks, "labtop"):         `"labtop" (did you mean laptop?)`,
		fmt.Sprintf(tasks, "laptop, deskop"): `"deskop"`,
	}
	required := map[checkers.FieldType]string{checkers.FieldText: "prefixsum.u32", checkers.FieldElement: "$goal"}
	for _, r := range checkers.Requests() {
		fields, takesDevices := "", false
		for _, f := range r.Fields {
			takesDevices = takesDevices || f.Name == "devices"
			if f.Required {
				fields += fmt.Sprintf(", %s: %s", f.Name, required[f.Type])
			}
		}
		if takesDevices {
			step := "steps:\n  - {by: ann, do: create_goal, with: {title: x}, as: goal}\n  - {by: ann, do: " + r.Name + ", with: {devices: [%s]" + fields + "}}"
			cases[fmt.Sprintf(step, "labtop")] = `story.yaml:6: steps[1].with.devices`
			cases[fmt.Sprintf(step, "phone")] = ""
		}
	}
	for text, want := range cases {
		if got := warningsOf(t, requesterAndWorkers+text); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: want the warning %q, got %q", text, want, got)
		}
	}
}

func TestAnIdleWorkloadNamesItsMostFrequentDenial(t *testing.T) {
	const chat = "  - {kind: chat, groups: [guest], operations: 20}\n" // more denials, of another workload
	const hosts = "duration: 10s\n" + requesterAndWorkers + "  - {name: guest, count: 1, role: guest}\nwork:\n"
	for work, want := range map[string]string{
		chat + "  - {kind: tasks, requesters: [ann], workers: [workers], tasks: 3, kernels: [prefixsum.u32], tolerance: 0.1}": "for 3 requests, was invalid",
		"  - {kind: tasks, requesters: [guest], workers: [workers], tasks: 2}":                                                "for 2 requests, was rights",
	} {
		g := runStory(t, hosts+work, scenarios.Settings{}).Record.Grade()
		if g.Outcome != results.Invalid || !strings.Contains(g.Why, want) {
			t.Errorf("%s: want %q, got %s: %s", work, want, g.Outcome, g.Why)
		}
	}
}
